/**
 * Whether a model asks for an id as if it were true or false: `if (s.leader)` is false where nobody leads, and where the first node
 * does, whose id is 0. No compiler objects, and no state shows it. So it is looked for in the model's text.
 */

import type { Instance } from "../model/instance.ts";
import type { AnyType } from "../schema/drafts/type.ts";
import { partsOf } from "../schema/parts.ts";
import { RecordPlace } from "../schema/types/record.ts";
import { OptionType, RangeType } from "../schema/types/values.ts";

/** What leads to a field: `s.`, `s.servers[at].`. */
const WAY = String.raw`[A-Za-z_$][\w$]*(?:\.\w+|\[[^\]\n]*\]|!)*\.`;
/** What stands before a value that is asked whether it is true, whatever follows. */
const ASKED = String.raw`(?:\b(?:if|while)\s*\(|!)`;
/** What can stand before one that is asked so by what follows. */
const BEGINS = String.raw`(?:[({,;:?]|&&|\|\||\breturn|=>|[^=!<>]=)`;

/** A sentence for each place of that sort in the text of the model's `system`. */
export function idsAskedAsTruth({ root, model }: Instance): string[] {
  const text = Function.prototype.toString.call(model.system);
  return fieldsOfFirstIds(root).flatMap(([name, first]) => {
    const field = `(${WAY}${name})`;
    const asked = [
      new RegExp(String.raw`${ASKED}\s*${field}\s*(?=\)|&&|\|\||[;,]|\?(?![.?]))`),
      new RegExp(String.raw`${BEGINS}\s*${field}\s*(?=&&|\|\||\?(?![.?:]))`),
    ];
    const found = asked.map((one) => one.exec(text)?.[1]).find((one) => one !== undefined);
    return found === undefined
      ? []
      : [
          `${found} is asked as if it were true or false, and is false for ${first}, too: compare it with null`,
        ];
  });
}

/** The names of fields that are null or an id from 0 on, each with its first id as it is printed. */
function fieldsOfFirstIds(type: AnyType): [name: string, first: string][] {
  const own = type instanceof RecordPlace ? type.fields : [];
  const found = own.flatMap(([name, field]): [string, string][] =>
    field instanceof OptionType && field.some instanceof RangeType && field.some.low === 0
      ? [[name, field.some.print(0)]]
      : [],
  );
  return [...new Map([...found, ...partsOf(type).flatMap(fieldsOfFirstIds)])];
}
