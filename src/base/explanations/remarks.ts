/** The remarks on a verdict that a brief report shortens, and among them the restrictions, which leave runs out of a search. */

import type { ExplanationEntry } from "./entries.ts";
import { fillTemplate, type TemplateValues } from "./template.ts";

interface Restriction extends ExplanationEntry {
  /** The template of its sentence in a run's `remarks`. */
  readonly sentence: string;
  /** The template of a few words that follow "only runs with". */
  readonly brief: string;
}

export const SEARCH_RESTRICTION_REMARKS = {
  deviations: {
    summary: "only runs that are close to in-order delivery are searched",
    sentence:
      "only runs that depart at most {times} from {hasJobs?delivering messages and finishing jobs in one order|delivering in order}, with inputs, faults and delayed or repeated messages only when all is quiet; the nodes start together, in the order of their numbers{canCrash?, and restart at once}{isSymmetric?; the first timer or failed send is at n1}",
    brief: "a calm schedule, left at most {times}",
    example:
      "A defect shows only if three messages are delayed. Each delay is one deviation from the calm schedule, in which messages arrive in the order of sending, and the bound allows only two.",
    remedy: "Raise `--bound deviations`, or set it to 0 to lift the restriction.",
  },
  inputs: {
    summary: "only runs with few timers, requests and failed sends are searched",
    sentence: "only runs with at most {most} of all timers, requests and failed sends together",
    brief: "inputs limited to {most}",
    example: "A defect needs two elections and two requests, and the bound allows three inputs.",
    remedy:
      "Raise `--bound inputs`, or set it to 0 to lift the restriction. Timers, requests and failed sends are then limited only by their own bounds.",
  },
  prepared: {
    summary: "only runs that begin with the model's script are searched",
    sentence:
      "only runs that begin with {script}, each when all is quiet, with no fault, deviation or other input until all is quiet again, and in which no node meanwhile ignores a message that it would heed later",
    brief: "a prepared start",
    example:
      "A defect shows only if two candidates compete in the very first election, but the script always elects one leader undisturbed.",
    remedy: "Also search without `--bound prepared=1`.",
  },
  "empty-requests": {
    summary: "an empty `requests(id)` blocks all requests with later ids",
    sentence: "only runs without the requests from {id} on, since `requests({id})` is empty",
    brief: "no requests from number {id} on",
    example:
      "Only request 3 is a read, and `requests(2)` is empty. Requests are made in the order of their ids, so no read is ever checked.",
    remedy: "Have `requests` return at least one request for each id.",
  },
  "cut-calls": {
    summary: "a call that goes on for too long is cut off",
    sentence: "only runs in which no call has more than {most} requests and timers; cut off: {names}",
    brief:
      "at most {most} requests in a call; cut off: {names}. Raise --bound requests, or try muchado simulate",
    example:
      "A client polls a lock every second, and takes it over after 30. The search follows only its first 20 requests and timers.",
    remedy:
      "Raise `--bound requests`, shorten the lease, or use `muchado simulate`. A loop is searched to its end if its turns leave the client as it was: if it does not count, read the clock or draw random numbers.",
  },
  "some-failures": {
    summary: "requests fail only in the ways that the model lists",
    sentence: "only runs in which requests fail by {names}",
    brief: "failures by {names}",
    example:
      'The client retries after a timeout, but not after a cut connection. With `failures: ["cut"]`, no retry is searched.',
    remedy: "Leave out the option `failures`.",
  },
} satisfies { readonly [id: string]: Restriction };

interface Remark {
  readonly sentence: string;
  /** The template of its line in a brief report, if it has one. */
  readonly note?: string;
  /** The template of a few words for a report of one line, if it weakens the verdict. */
  readonly brief?: string;
}

const OTHERS = {
  "bounds-off": { sentence: "off, unless --bound raises them: {names}" },
  omissions: { sentence: "omitted from the dump: {names}", note: "omitted from the dump: {names}" },
  "call-ends": { sentence: "steps that end a call: {counts}" },
  uncalled: {
    sentence: "no client calls {names}",
    note: "not called: {names}",
    brief: "not called: {names}",
  },
  "never-succeeds": {
    sentence: "no call of {name} succeeds{why}",
    note: "no call of {name} succeeds{why}",
    brief: "{name} never succeeds",
  },
  "never-overlap": { sentence: "calls that never overlap: {pairs}" },
  "late-over-protocol": {
    sentence: "no request arrives late over a protocol, where each client is its own leader",
    note: "not tried: late=1, which needs the theorem without `over`",
    brief: "not tried: late=1",
  },
  unchanged: {
    sentence: "no step changes {name}, which the claim reads",
    note: "no step changes {name}, which the claim reads",
    brief: "{name} never changes",
  },
  "ran-out": {
    sentence: "steps that find no {one} left: {steps}; with more {bound} there may be more to see{flag}",
    note: "{bound} ran out: with more there may be more to see{flag}",
    brief: "{bound} ran out",
  },
} satisfies { readonly [id: string]: Remark };

const BY_ID = { ...SEARCH_RESTRICTION_REMARKS, ...OTHERS };

export const VERDICT_REMARKS: { readonly [id: string]: Remark } = BY_ID;

/** The sentence of a remark. */
export const verdictRemarkText = (id: keyof typeof BY_ID, particulars: TemplateValues): string =>
  fillTemplate(BY_ID[id].sentence, particulars);
