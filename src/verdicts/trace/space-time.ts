/** The space-time diagram of a trace: a lane for each node, a row for each step, an arrow for each delivery of a message. */

import type { DocumentedStep, Transfer } from "./trace.ts";
import type { TraceDocument } from "./trace-document.ts";

/** Coordinates are in pixels, the first lane and the first state at half a distance from the upper left. */
export interface SpaceTime {
  readonly width: number;
  readonly height: number;
  readonly lanes: readonly SpaceTimeLane[];
  readonly rows: readonly SpaceTimeRow[];
  readonly arrows: readonly Arrow[];
}

export interface SpaceTimeLane {
  /** The node; `null` for the lane of everything that belongs to no node. */
  readonly node: string | null;
  readonly x: number;
}

/** A state, and the step that led there. */
export interface SpaceTimeRow {
  /** Steps from the first state. */
  readonly step: number;
  readonly y: number;
  readonly label: string;
  readonly isFault: boolean;
  /** Where the step happens: the acting node first. */
  readonly points: readonly DiagramPoint[];
}

export interface DiagramPoint {
  readonly x: number;
  readonly y: number;
}

/** An arrow from the step that sent or copied a message to its outcome. */
export interface Arrow {
  /** A message can be received, and drawn, any number of times. It is `waiting` if it is never received. */
  readonly kind: "received" | "lost" | "waiting";
  readonly id: number;
  readonly network: string;
  readonly message: string;
  readonly isCopy: boolean;
  readonly from: DiagramPoint;
  readonly to: DiagramPoint;
  /** The steps at both ends. A waiting arrow ends at the sending step. */
  readonly sentAt: number;
  readonly endsAt: number;
}

export interface DiagramSpacing {
  readonly lane: number;
  readonly row: number;
}

/** Lays out the diagram, in time linear in the length of the trace. */
export function layOut(
  { nodes, trace }: Pick<TraceDocument, "nodes" | "trace">,
  { lane: laneDistance, row: rowDistance }: DiagramSpacing = { lane: 160, row: 36 },
): SpaceTime {
  const named = trace.steps.flatMap(({ nodes, transfers }) => [
    ...(nodes.length === 0 ? [null] : nodes),
    ...transfers.map(({ node }) => node),
  ]);
  const known = new Set<string | null>([...nodes, ...named.filter((node) => node !== null)]);
  // Events without a node get an extra lane, as do all steps of a model without nodes.
  const isBeside = known.size === 0 || named.includes(null) || hasInitialMessage(trace.steps);
  const lanes = [...known, ...(isBeside ? [null] : [])].map((node, i) => ({
    node,
    x: (i + 0.5) * laneDistance,
  }));
  const xOf = new Map(lanes.map(({ node, x }) => [node, x]));
  const yOf = (step: number): number => (step + 0.5) * rowDistance;
  const rows = [
    { step: 0, y: yOf(0), label: "first state", isFault: false, points: [] },
    ...trace.steps.map(({ label, isFault, nodes }, i): SpaceTimeRow => {
      const y = yOf(i + 1);
      const points = (nodes.length === 0 ? [null] : nodes).map((node) => ({ x: xOf.get(node)!, y }));
      return { step: i + 1, y, label, isFault, points };
    }),
  ];
  return {
    width: lanes.length * laneDistance,
    height: rows.length * rowDistance,
    lanes,
    rows,
    arrows: arrowsOf(trace.steps, {
      pointOf: (node, step) => ({ x: xOf.get(node)!, y: yOf(step) }),
      stub: { x: laneDistance * 0.35, y: rowDistance * 0.6 },
    }),
  };
}

/** Whether a message arrives that was already in the first state. */
function hasInitialMessage(steps: readonly DocumentedStep[]): boolean {
  const sent = new Set<number>();
  return steps.some(({ transfers }) =>
    transfers.some(({ kind, id }) => {
      if (kind === "sent") sent.add(id);
      return !sent.has(id);
    }),
  );
}

interface Grid {
  pointOf(node: string | null, step: number): DiagramPoint;
  /** The extent of an arrow without a destination. */
  readonly stub: DiagramPoint;
}

/** The origin of a message or of a copy. */
interface Departure {
  readonly transfer: Transfer;
  readonly step: number;
  readonly isCopy: boolean;
  hasArrived: boolean;
}

function arrowsOf(steps: readonly DocumentedStep[], { pointOf, stub }: Grid): Arrow[] {
  const departures = new Map<number, Departure[]>();
  const arrows: Arrow[] = [];
  const depart = (transfer: Transfer, step: number, isCopy: boolean): Departure => {
    const departure = { transfer, step, isCopy, hasArrived: false };
    const all = departures.get(transfer.id);
    if (all === undefined) departures.set(transfer.id, [departure]);
    else all.push(departure);
    return departure;
  };
  for (const [i, { transfers }] of steps.entries()) {
    const step = i + 1;
    for (const transfer of transfers) {
      const { kind, id, network, message, node } = transfer;
      if (kind === "sent" || kind === "duplicated") {
        depart(transfer, step, kind === "duplicated");
        continue;
      }
      const all = departures.get(id) ?? [depart({ ...transfer, node: null }, 0, false)];
      // Each copy arrives once. A message that stays in the network can arrive repeatedly from its origin.
      const departure = all.find(({ hasArrived }) => !hasArrived) ?? all[0]!;
      departure.hasArrived = true;
      const from = pointOf(departure.transfer.node, departure.step);
      arrows.push({
        kind,
        id,
        network,
        message,
        isCopy: departure.isCopy,
        from,
        to: pointOf(node, step),
        sentAt: departure.step,
        endsAt: step,
      });
    }
  }
  const waiting = [...departures.values()].flat().filter(({ hasArrived }) => !hasArrived);
  return [
    ...arrows,
    ...waiting.map(({ transfer: { id, network, message, node }, step, isCopy }): Arrow => {
      const from = pointOf(node, step);
      const to = { x: from.x + stub.x, y: from.y + stub.y };
      return { kind: "waiting", id, network, message, isCopy, from, to, sentAt: step, endsAt: step };
    }),
  ];
}
