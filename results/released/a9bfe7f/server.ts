export type Message = { type: "ask" | "vote"; to: number };

export class Server {
  hasVoted = false;
  votes = new Set<number>();
  constructor(readonly id: number, readonly peers: readonly number[]) {}

  timeout(): Message[] {
    if (this.hasVoted) return [];
    this.hasVoted = true;
    this.votes.add(this.id);
    return this.peers.map((to) => ({ type: "ask", to }));
  }

  receive({ type }: Message, from: number): Message[] {
    if (type === "vote") this.votes.add(from);
    if (type === "vote" || this.hasVoted) return [];
    this.hasVoted = true;
    return [{ type: "vote", to: from }];
  }
}
