// Servers that pass a token around, in AssemblyScript. Messages may arrive twice, so the token has a number.

const NODES: u8 = 3;
const LAST: u32 = 4;

@unmanaged class Node {
  id: u8;
  holds: bool;
  seen: u32;
}

@unmanaged class Token {
  number: u32;
}

declare function send_token(to: u8, message: Token): void;

/** Has to live outside of the state, as every message does while it is sent; it is the same again afterwards. */
const message = new Token();

export function on_pass(self: Node): void {
  const begins = self.id == 0 && self.seen == 0;
  if ((!self.holds && !begins) || self.seen == LAST) return;
  self.holds = false;
  self.seen++;
  message.number = self.seen;
  send_token((self.id + 1) % NODES, message);
  message.number = 0;
}

export function on_token(self: Node, message: Token): void {
  if (message.number <= self.seen) return;
  self.seen = message.number;
  self.holds = true;
}

/** How the classes are laid out: AssemblyScript writes no debug information that says it. */
export function structs(): usize {
  const node = `{"id": "u8 @ ${offsetof<Node>("id")}", "holds": "u8 @ ${offsetof<Node>("holds")}", "seen": "u32 @ ${offsetof<Node>("seen")}"}`;
  const token = `{"number": "u32 @ ${offsetof<Token>("number")}"}`;
  return changetype<usize>(String.UTF8.encode(`{"node": ${node}, "token": ${token}}`, true));
}
