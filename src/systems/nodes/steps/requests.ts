/** The requests of clients and their answers, as a part of the state. Each request has a client of its own. */

import type { Answer } from "../../../modelling/model/property.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { InternedType } from "../../../modelling/schema/types/interned.ts";
import {
  type CallFormatter,
  clientCallText,
  explainWrongResult,
} from "../../../specifications/history/linearizability/explain-answer.ts";
import { linearize } from "../../../specifications/history/linearizability/linearize.ts";
import type { CompleteOperation, Operation } from "../../../specifications/history/operations/history.ts";
import type { SequentialObject } from "../../../specifications/history/operations/sequential-object.ts";
import { canonicalText } from "../../../specifications/history/operations/value.ts";
import { printJson } from "../calls/print-json.ts";
import { MAX_INTERNED_VALUES } from "../calls/values.ts";
import type { Json } from "../hosts/host.ts";

/** A client's request, with the results that it has received. */
export interface Request {
  readonly request: Json;
  /** The ids of the requests that had been answered when this one was made. */
  readonly after: readonly number[];
  /** The different results that its client has got, in order. */
  readonly results: readonly Json[];
}

export type ClientRequests = readonly Request[];

export const clientRequestsType = (): InternedType<ClientRequests> =>
  new InternedType<ClientRequests>([], MAX_INTERNED_VALUES, printRequests);

/** `c1 [swap, 1] = 0; c2 [swap, 2]` */
function printRequests(requests: ClientRequests): string {
  return requests
    .map(({ request, results }, i) =>
      [`c${i + 1} ${printJson(request)}`, ...results.map(printJson)].join(" = "),
    )
    .join("; ");
}

export function appendClientRequest(requests: ClientRequests, request: Json): ClientRequests {
  const after = requests.flatMap(({ results }, i) => (results.length > 0 ? i + 1 : []));
  return [...requests, { request, after, results: [] }];
}

export interface RequestAnswer {
  readonly id: number;
  readonly result: Json;
}

/** It passes over the answers to requests that no client has made. Only the first two different results of each are kept. */
export function recordRequestAnswers(
  before: ClientRequests,
  answers: readonly RequestAnswer[],
): ClientRequests {
  const requests = [...before];
  for (const { id, result } of answers) {
    const asked = requests[id - 1];
    if (asked === undefined) continue;
    const { results } = asked;
    if (results.length < 2 && !results.some((known) => hasSameJsonText(known, result)))
      requests[id - 1] = { ...asked, results: [...results, result] };
  }
  return requests;
}

/** @throws TypeError if a request is not `[method, ...arguments]` */
export function areLinearizable(requests: ClientRequests, object: SequentialObject<unknown>): Answer {
  const twice = requests.findIndex(({ results }) => results.length > 1);
  if (twice >= 0)
    return `c${twice + 1} gets two different answers: ${requests[twice]!.results.map(printJson).join(" and ")}`;
  const { kind } = linearize(
    requests.map((_, i) => operationOf(requests, i + 1)),
    object,
  );
  if (kind === "unknown")
    throw new RangeError("the requests are too many to decide whether they are linearizable");
  return (
    kind === "linearizable" || `no order of the requests explains their answers: ${printRequests(requests)}`
  );
}

const SPELLING: CallFormatter = { argumentsOf: ({ args }) => args.map(canonicalText), result: canonicalText };

/** The sentences for the first answer that is not linearizable. `states` are the requests in each state of a run that ends so. */
export function explainNonLinearizability(
  states: readonly ClientRequests[],
  object: SequentialObject<unknown>,
): string[] | undefined {
  const good = states.findLastIndex((requests) => areLinearizable(requests, object) === true);
  const [before = [], after] = [states[good], states[good + 1]!];
  const twice = after.findIndex(({ results }) => results.length > 1);
  if (twice >= 0) {
    const [first, second] = after[twice]!.results.map(canonicalText);
    return [
      `${clientCallText(operationOf(after, twice + 1), SPELLING)} returned ${first}, and then also ${second}.`,
      "A request must take effect once and have one answer, even if it arrives again (linearizable).",
    ];
  }
  // A step may answer several requests, so its answers are added one by one.
  let requests = after.map((request, i) => ({ ...request, results: before[i]?.results ?? [] }));
  for (const [i, request] of after.entries()) {
    if (request.results.length === requests[i]!.results.length) continue;
    requests = requests.with(i, request);
    if (areLinearizable(requests, object) === true) continue;
    const history = requests.map((_, index) => operationOf(requests, index + 1));
    return explainWrongResult(
      { history, wrong: history[i] as CompleteOperation, objects: [object] },
      SPELLING,
    );
  }
  return undefined;
}

/** A request returns just before the first one that was made after its answer. */
function operationOf(requests: ClientRequests, id: number): Operation {
  const { request, results } = requests[id - 1]!;
  const [method, ...args] = Array.isArray(request) ? (request as readonly Json[]) : [];
  if (typeof method !== "string")
    throw new TypeError(
      `a request to an object is [method, ...arguments], not ${JSON.stringify(request)}: give \`requests\``,
    );
  const gap = requests.length + 1;
  const call = { client: `c${id}`, method, args, invoked: id * gap };
  if (results.length === 0) return { kind: "pending", ...call };
  const next = requests.findIndex(({ after }) => after.includes(id)) + 1 || gap;
  return { kind: "complete", ...call, returned: next * gap - id, result: results[0]! };
}
