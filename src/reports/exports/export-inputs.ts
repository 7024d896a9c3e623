/** Exports a trace of black-box nodes as the inputs of each node, for a regression test in the library's own language. */

import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";

/** JSON with one input on each line; `undefined` if the trace is not one of black-box nodes. */
export function traceInputsJson({ target, property, nodes, trace }: TraceDocument): string | undefined {
  if (trace.first.inputs === undefined) return undefined;
  const all = [trace.first, ...trace.steps].flatMap(({ inputs = [] }, step) =>
    inputs.map((one) => ({ step, ...one })),
  );
  const lists = nodes.map((_, at) => {
    const lines = all.flatMap(({ node, ...one }) => (node === at ? `      ${JSON.stringify(one)}` : []));
    return `    [\n${lines.join(",\n")}\n    ]`;
  });
  const head = Object.entries({ target, property: property.name, why: property.why });
  const fields = head.map(([name, value]) => `  "${name}": ${JSON.stringify(value)},\n`);
  return `{\n${fields.join("")}  "nodes": [\n${lists.join(",\n")}\n  ]\n}\n`;
}
