/** Says in what two outcomes of one call differ, which usually names the cause. */

import { showValue } from "../../../modelling/schema/drafts/errors.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import type { CallOutcome } from "./outcome.ts";

const MAX_CHARACTERS = 80;
const SHOWN_AROUND = 20;

/** `effects[0].message.id is "a1" one time and "a2" the other`; `undefined` if at most their dumps differ. */
export function outcomeDifferenceText(one: CallOutcome, other: CallOutcome): string | undefined {
  const [a, b] = [one, other].map(({ effects, points, next: { _host, ...observed } }) => ({
    failure: _host.failure,
    effects,
    observed,
    points,
  }));
  return hasSameJsonText(a, b) ? undefined : firstDifference(a, b, "").slice(1);
}

function firstDifference(a: unknown, b: unknown, path: string): string {
  if (Object(a) === a && Object(b) === b && Array.isArray(a) === Array.isArray(b)) {
    const [x, y] = [a, b] as [{ [key: string]: unknown }, { [key: string]: unknown }];
    const key = Object.keys({ ...x, ...y }).find((key) => !hasSameJsonText(x[key], y[key]));
    if (key !== undefined)
      return firstDifference(x[key], y[key], Array.isArray(a) ? `${path}[${key}]` : `${path}.${key}`);
  }
  const [first, second] = [a, b].map((value) => (value === undefined ? undefined : showValue(value)));
  return differenceText(path, first, second);
}

/** `id is "a1" one time and "a2" the other`. Long texts are cut to the place where they differ. */
export function differenceText(path: string, one = "missing", other = "missing"): string {
  let same = 0;
  while (same < one.length && one[same] === other[same]) same++;
  const from = same < MAX_CHARACTERS - SHOWN_AROUND ? 0 : same - SHOWN_AROUND;
  const [first, second] = [one, other].map(
    (text) =>
      (from > 0 ? "…" : "") +
      text.slice(from, from + MAX_CHARACTERS) +
      (text.length > from + MAX_CHARACTERS ? "…" : ""),
  );
  return `${path} is ${first} one time and ${second} the other`;
}
