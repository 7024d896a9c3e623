/** Makes defects mechanically: each drops or turns the condition of one `if` in a source file of TypeScript or Go. */

/** A source file with one condition changed. */
export interface ChangedCondition {
  readonly line: number;
  readonly how: "dropped" | "turned";
  readonly text: string;
}

/** The start of the line, the condition, and the rest of the line. A condition in Go that begins with a statement is left alone. */
const IF = {
  ts: /^(\s*(?:\} )?(?:else )?if \()((?:[^()]|\((?:[^()]|\([^()]*\))*\))+)(\).*)$/,
  go: /^(\s*(?:\} else )?if )([^;]+)( \{)$/,
};

/** A guard that only logs, asserts or passes an error on decides nothing in a correct run. */
const IDLE_BODY = /\bpanic\(|Panicf?\(|return .*\berr\b|errors\.New|fmt\.|throw /;

const BOUNDARIES: { readonly [comparison: string]: string } = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };

export function changedConditions(source: string, language: keyof typeof IF): ChangedCondition[] {
  const lines = source.split("\n");
  return lines.flatMap((line, i) => {
    const [, before, condition, after] = IF[language].exec(line) ?? [];
    if (condition === undefined || IDLE_BODY.test(`${after} ${lines[i + 1]}`)) return [];
    const changes = { dropped: drop(condition), turned: turn(condition) };
    return (["dropped", "turned"] as const).map((how) => ({
      line: i + 1,
      how,
      text: lines.with(i, `${before}${changes[how]}${after}`).join("\n"),
    }));
  });
}

/** Drops the first part of a conjunction, or else the guarded code. The text stays, since Go refuses a variable that is not used. */
function drop(condition: string): string {
  const [, first, rest] = /^([^&|]+) && ([^|]+)$/.exec(condition) ?? [];
  const isBalanced = first?.split("(").length === first?.split(")").length;
  return first !== undefined && isBalanced ? `(true || ${first}) && ${rest}` : `false && (${condition})`;
}

/** Moves the boundary of a comparison, or else negates the condition. */
function turn(condition: string): string {
  const moved = condition.replace(/(?<= )[<>]=?(?= )/, (comparison) => BOUNDARIES[comparison]!);
  return moved === condition ? `!(${condition})` : moved;
}
