/**
 * Finds ids that a model uses as booleans. `if (s.leader)` is false both without a leader and when the first node (id
 * 0) leads. Neither the compiler nor a state reveals this, so this file searches the model's source.
 */

import { originalFunctionText } from "../../modelling/model/audit/sensors.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { childTypesOf } from "../../modelling/schema/parts.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { OptionType, RangeType } from "../../modelling/schema/types/values.ts";

/** The access path before a field: `s.`, `s.servers[at].`. */
const ACCESS = String.raw`[A-Za-z_$][\w$]*(?:\.\w+|\[[^\]\n]*\]|!)*\.`;
/** A prefix that tests the next value for truth. */
const ASKED = String.raw`(?:\b(?:if|while)\s*\(|!)`;
/** A prefix after which the text that follows the value decides whether it is tested. */
const BEGINS = String.raw`(?:[({,;:?]|&&|\|\||\breturn|=>|[^=!<>]=)`;

/** A warning for each such use in the source of the model's `system`. */
export function idTruthinessWarnings({ root, model }: Instance): string[] {
  const text = originalFunctionText(model.system);
  return fieldsOfFirstIds(root).flatMap(([name, first]) => {
    const field = `(${ACCESS}${name})`;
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

/** The fields that hold null or an id that can be 0, each with the printed name of id 0. */
function fieldsOfFirstIds(type: AnySchemaType): [name: string, first: string][] {
  const own = type instanceof MutableRecordType ? type.fields : [];
  const found = own.flatMap(([name, field]): [string, string][] =>
    field instanceof OptionType && field.some instanceof RangeType && field.some.low === 0
      ? [[name, field.some.print(0)]]
      : [],
  );
  return [...new Map([...found, ...childTypesOf(type).flatMap(fieldsOfFirstIds)])];
}
