/** Parses theorems with their claims, protocols, bounds and workloads. */

import {
  type BoundOrConstantSetting,
  type GivenClauseItem,
  LIVENESS_CLAIM_KINDS,
  type LivenessClaimKind,
  type Theorem,
  type TheoremClaim,
  type WorkloadCall,
  type WorkloadStep,
} from "../syntax/ast.ts";
import { parseArguments, parseExpression, takeSeparatingComma } from "./parse-expression.ts";
import { joinSpans, type TokenReader } from "./token-reader.ts";

/** `theorem name: claim over protocol given …;` */
export function parseTheorem(reader: TokenReader): Theorem {
  const { kind, span } = reader.take();
  const name = reader.expectName("theorem");
  reader.expect(":", "theorem");
  const claim = parseClaim(reader);
  const protocol = takeWord(reader, "over") ? parseProtocol(reader) : undefined;
  const given: GivenClauseItem[] = [];
  if (takeWord(reader, "given")) {
    do given.push(parseGiven(reader));
    while (takeSeparatingComma(reader));
  }
  const others = given.length > 0 ? ["`,`"] : [...(protocol === undefined ? ["`over`"] : []), "`given`"];
  reader.expect(";", "theorem", ...others);
  return {
    kind: "theorem",
    name,
    expected: kind === "counterexample" ? "violated" : "holds",
    claim,
    ...(protocol && { protocol }),
    given,
    span: reader.since(span),
  };
}

const takeWord = (reader: TokenReader, word: string): boolean =>
  reader.isWord(word) && reader.take() !== undefined;

function parseClaim(reader: TokenReader): TheoremClaim {
  if (reader.isWord("always", "never", "sometimes")) {
    const kind = reader.take().text as "always" | "never" | "sometimes";
    return { kind, subject: reader.expectName("claim"), predicate: parseExpression(reader) };
  }
  // These words are not reserved and may name an application, so only a later `returns` makes them part of a claim.
  if (
    reader.isWord(...LIVENESS_CLAIM_KINDS) &&
    reader.at(1).kind === "name" &&
    reader.at(2).text === "returns"
  ) {
    const kind = reader.take().text as LivenessClaimKind;
    const subject = reader.expectName("claim");
    reader.take();
    return { kind, subject };
  }
  if (!reader.is("name")) reader.fail("claim", "a claim");
  const subject = reader.expectName("claim");
  if (takeWord(reader, "returns")) return { kind: "returns", subject };
  if (!takeWord(reader, "implements")) reader.fail("claim", "`implements`", "`returns`");
  return { kind: "implements", subject, specification: reader.expectName("claim") };
}

/** The name of a protocol is that of its model, hyphens included. */
function parseProtocol(reader: TokenReader): NonNullable<Theorem["protocol"]> {
  const names = [reader.expectName("overProtocol")];
  while (reader.takeIf("-")) names.push(reader.expectName("overProtocol"));
  const span = joinSpans(names[0]!.span, names.at(-1)!.span);
  const bounds: BoundOrConstantSetting[] = [];
  if (reader.takeIf("(")) {
    do bounds.push(parseSetting(reader));
    while (takeSeparatingComma(reader));
    reader.expect(")", "overProtocol", "`,`");
  }
  return { name: { text: names.map(({ text }) => text).join("-"), span }, bounds };
}

function parseGiven(reader: TokenReader): GivenClauseItem {
  const { span } = reader.next;
  // `each` and `client` are not reserved: `each = 2` sets a constant of that name.
  const isSetting = reader.at(1).kind === "=" || reader.at(1).kind === ":=";
  if (!isSetting && takeWord(reader, "each")) {
    return { kind: "each", steps: parseWorkload(reader), span: reader.since(span) };
  }
  if (!isSetting && takeWord(reader, "client")) {
    const client = Number(reader.expect("number", "client").text);
    return { kind: "client", client, steps: parseWorkload(reader), span: reader.since(span) };
  }
  return parseSetting(reader);
}

function parseSetting(reader: TokenReader): BoundOrConstantSetting {
  const name = reader.expectName("given");
  reader.expectSign("=", ":=", "a bound is given with `=`: `clients = 2`", "setting");
  return { kind: "setting", name, value: parseExpression(reader), span: reader.since(name.span) };
}

function parseWorkload(reader: TokenReader): WorkloadStep[] {
  const steps = [parseStep(reader)];
  while (takeWord(reader, "then")) steps.push(parseStep(reader));
  return steps;
}

function parseStep(reader: TokenReader): WorkloadStep {
  const calls = [parseCall(reader)];
  while (reader.takeIf("|")) calls.push(parseCall(reader));
  return calls;
}

function parseCall(reader: TokenReader): WorkloadCall {
  const procedure = reader.expectName("workloadCall");
  return { procedure, arguments: parseArguments(reader), span: reader.since(procedure.span) };
}
