/**
 * The syntax tree of an `.ado` file, as plain data. `parse.ts` makes it, `print.ts` writes it back, and `check.ts` checks
 * it. Every node has its span in the source. Programs that differ only in spans are equal.
 */
export interface Program {
  readonly file: string;
  /** The text of the file, and behind it that of each file in `imported`. */
  readonly source: string;
  /** The other files that its declarations come from, and where the text of each begins in `source`. */
  readonly imported?: readonly { readonly file: string; readonly start: number }[];
  readonly declarations: readonly Declaration[];
}

/** A stretch of the source. `start` and `end` are offsets (end exclusive); line and column are those of its file, from 1. */
export interface Span {
  readonly start: number;
  readonly end: number;
  readonly line: number;
  readonly column: number;
}

/** A word of the program and where it stands. */
export interface IdentifierWithSpan {
  readonly text: string;
  readonly span: Span;
}

export type Declaration =
  | ImportDeclaration
  | EnumDeclaration
  | RecordDeclaration
  | ConstantDeclaration
  | AdoDeclaration
  | DappDeclaration
  | Theorem;

/** `import "locks/lock.ado";` */
export interface ImportDeclaration {
  readonly kind: "import";
  /** The path of the file, from the folder of the one that it stands in. */
  readonly name: IdentifierWithSpan;
  readonly span: Span;
}

/** `enum Decision { COMMIT, ABORT }` */
export interface EnumDeclaration {
  readonly kind: "enumeration";
  readonly name: IdentifierWithSpan;
  readonly members: readonly IdentifierWithSpan[];
  readonly span: Span;
}

/** `record Tx { ts : int; decision : Decision; }` */
export interface RecordDeclaration {
  readonly kind: "record-type";
  readonly name: IdentifierWithSpan;
  readonly fields: readonly { readonly name: IdentifierWithSpan; readonly type: TypeExpression }[];
  readonly span: Span;
}

/** `const MAX_TRY = 2;` */
export interface ConstantDeclaration {
  readonly kind: "constant";
  readonly name: IdentifierWithSpan;
  readonly value: Expression;
  readonly span: Span;
}

/** `ADO KV { shared …; method …}`: one replicated object. */
export interface AdoDeclaration {
  readonly kind: "ado";
  readonly name: IdentifierWithSpan;
  readonly parameters: readonly IdentifierWithSpan[];
  readonly fields: readonly VariableDeclaration[];
  readonly methods: readonly Procedure[];
  readonly span: Span;
}

/** `DApp KVLock(lk: DLock, …) { var …; proc … }`: what clients run over objects. */
export interface DappDeclaration {
  readonly kind: "dapp";
  readonly name: IdentifierWithSpan;
  readonly objects: readonly ObjectParameter[];
  readonly variables: readonly VariableDeclaration[];
  readonly procedures: readonly Procedure[];
  /** Absent if there are none. */
  readonly invariants?: readonly InvariantDeclaration[];
  readonly span: Span;
}

/**
 * `invariant name: predicate;`, where the name is optional. In a DApp it holds always. In a procedure it holds whenever the client
 * waits for an object in the rest of the block.
 */
export interface InvariantDeclaration {
  readonly kind: "invariant";
  readonly name?: IdentifierWithSpan;
  readonly predicate: Expression;
  readonly span: Span;
}

/** `lk: DLock`, or the family `rm_1: RM, ..., rm_n: RM` with stem `rm` and count `n`. */
export type ObjectParameter =
  | {
      readonly kind: "object";
      readonly name: IdentifierWithSpan;
      readonly type: TypeExpression;
      readonly initial?: readonly FieldInitializer[];
      readonly span: Span;
    }
  | {
      readonly kind: "family";
      readonly stem: IdentifierWithSpan;
      readonly count: IdentifierWithSpan;
      readonly type: TypeExpression;
      readonly initial?: readonly FieldInitializer[];
      readonly span: Span;
    };

/** `balance := 5` in `a: Account(balance := 5)`: what a field of this object begins with, rather than what its ADO says. */
export interface FieldInitializer {
  readonly name: IdentifierWithSpan;
  readonly value: Expression;
  readonly span: Span;
}

/** `shared owner : option N := None;` of an object, or `var ts : int := 0;` of a client. */
export interface VariableDeclaration {
  readonly name: IdentifierWithSpan;
  readonly type?: TypeExpression;
  readonly initial: Expression;
  readonly span: Span;
}

/** A method of an object or a procedure of an application. */
export interface Procedure {
  readonly name: IdentifierWithSpan;
  readonly parameters: readonly {
    readonly name: IdentifierWithSpan;
    readonly type?: TypeExpression;
    /** `fresh ts`: no two calls pass the same value. */
    readonly isFresh?: true;
  }[];
  readonly body: readonly Statement[];
  readonly span: Span;
}

export type TypeExpression =
  | {
      readonly kind: "named";
      readonly name: IdentifierWithSpan;
      readonly parameters: readonly TypeExpression[];
      readonly span: Span;
    }
  | { readonly kind: "option"; readonly of: TypeExpression; readonly span: Span }
  | { readonly kind: "product"; readonly elements: readonly TypeExpression[]; readonly span: Span }
  | { readonly kind: "map"; readonly of: TypeExpression; readonly span: Span };

export type Statement =
  | {
      readonly kind: "assign";
      readonly target: Expression;
      readonly value: Expression;
      readonly span: Span;
    }
  | { readonly kind: "evaluate"; readonly expression: Expression; readonly span: Span }
  | {
      readonly kind: "if";
      readonly branches: readonly {
        readonly condition: Expression;
        readonly body: readonly Statement[];
      }[];
      readonly otherwise?: readonly Statement[];
      readonly span: Span;
    }
  | {
      readonly kind: "while";
      readonly condition: Expression;
      readonly body: readonly Statement[];
      readonly span: Span;
    }
  | {
      readonly kind: "for-range";
      readonly variable: IdentifierWithSpan;
      readonly from: Expression;
      readonly to: Expression;
      readonly body: readonly Statement[];
      readonly span: Span;
    }
  | {
      readonly kind: "for-each";
      readonly variable: IdentifierWithSpan;
      readonly list: Expression;
      readonly body: readonly Statement[];
      readonly span: Span;
    }
  | { readonly kind: "block"; readonly body: readonly Statement[]; readonly span: Span }
  | { readonly kind: "break" | "continue"; readonly span: Span }
  | { readonly kind: "return"; readonly value?: Expression; readonly span: Span }
  /** Ends the client's whole call with FAIL, and claims that the call has had no effect. */
  | { readonly kind: "abort"; readonly span: Span }
  | { readonly kind: "assert"; readonly condition: Expression; readonly span: Span }
  /** Tells a proof that the client's call takes effect in this step. */
  | { readonly kind: "effect"; readonly span: Span }
  | InvariantDeclaration;

/** How an operation on an object is called: as it stands (`""`), at most once (`?`), at least once (`+`), spinning on
 *  pull and then on push (`!`, as in the talk), or pulled and invoked anew under one request (`!!`, as in the paper). */
export type CallRetrySuffix = "" | "?" | "+" | "!" | "!!";

export type BinaryOperator =
  "==>" | "||" | "&&" | "==" | "!=" | "<" | "<=" | ">" | ">=" | "+" | "-" | "*" | "/" | "%";

export type Expression =
  | { readonly kind: "integer"; readonly value: number; readonly span: Span }
  | { readonly kind: "boolean"; readonly value: boolean; readonly span: Span }
  | { readonly kind: "text"; readonly value: string; readonly span: Span }
  | { readonly kind: "none" | "fail" | "me" | "request" | "any"; readonly span: Span }
  | { readonly kind: "name"; readonly name: string; readonly isOwn: boolean; readonly span: Span }
  | { readonly kind: "some"; readonly value: Expression; readonly span: Span }
  | { readonly kind: "tuple"; readonly elements: readonly Expression[]; readonly span: Span }
  | { readonly kind: "list"; readonly elements: readonly Expression[]; readonly span: Span }
  | { readonly kind: "series"; readonly first: Expression; readonly last: Expression; readonly span: Span }
  | {
      readonly kind: "record";
      readonly name: IdentifierWithSpan;
      readonly fields: readonly { readonly name: IdentifierWithSpan; readonly value: Expression }[];
      readonly span: Span;
    }
  | {
      readonly kind: "field";
      readonly of: Expression;
      readonly name: IdentifierWithSpan;
      readonly span: Span;
    }
  | { readonly kind: "index"; readonly of: Expression; readonly key: Expression; readonly span: Span }
  | {
      readonly kind: "apply";
      readonly name: IdentifierWithSpan;
      readonly isOwn: boolean;
      readonly arguments: readonly Expression[];
      readonly span: Span;
    }
  | OperationCall
  | {
      readonly kind: "unary";
      readonly operator: "!" | "-";
      readonly operand: Expression;
      readonly span: Span;
    }
  | {
      readonly kind: "binary";
      readonly operator: BinaryOperator;
      readonly left: Expression;
      readonly right: Expression;
      readonly span: Span;
    }
  | {
      readonly kind: "quantifier";
      readonly quantifier: "forall" | "exists";
      readonly bindings: readonly QuantifierBinding[];
      readonly body: Expression;
      readonly span: Span;
    };

/** `o.m(args)!`, `o.pull()`, `o.push()`. */
export interface OperationCall {
  readonly kind: "call";
  readonly object: Expression;
  readonly operation: IdentifierWithSpan;
  readonly arguments: readonly Expression[];
  readonly form: CallRetrySuffix;
  readonly span: Span;
}

/** `c` (over the clients), `i in 0..n` or `rm in [rm_1, ..., rm_n]`. */
export interface QuantifierBinding {
  readonly variable: IdentifierWithSpan;
  readonly domain?:
    | { readonly kind: "range"; readonly from: Expression; readonly to: Expression }
    | { readonly kind: "members"; readonly list: Expression };
}

/** `theorem NAME: claim over protocol given …;`. A `counterexample` is a theorem that must turn out violated. */
export interface Theorem {
  readonly kind: "theorem";
  readonly name: IdentifierWithSpan;
  readonly expected: "holds" | "violated";
  readonly claim: TheoremClaim;
  readonly protocol?: {
    readonly name: IdentifierWithSpan;
    readonly bounds: readonly BoundOrConstantSetting[];
  };
  readonly given: readonly GivenClauseItem[];
  readonly span: Span;
}

export type TheoremClaim =
  | {
      readonly kind: "implements";
      readonly subject: IdentifierWithSpan;
      readonly specification: IdentifierWithSpan;
    }
  | {
      readonly kind: "always" | "never" | "sometimes";
      readonly subject: IdentifierWithSpan;
      readonly predicate: Expression;
    }
  | { readonly kind: "returns"; readonly subject: IdentifierWithSpan }
  /** `every App returns`: that calls do return, in every fair run. */
  | { readonly kind: LivenessClaimKind; readonly subject: IdentifierWithSpan };

/** Which calls return: all of them, some as long as there are any, or those that nobody else is in the way of. */
export const LIVENESS_CLAIM_KINDS = ["every", "some", "unopposed"] as const;
export type LivenessClaimKind = (typeof LIVENESS_CLAIM_KINDS)[number];

export type GivenClauseItem =
  | BoundOrConstantSetting
  | { readonly kind: "each"; readonly steps: readonly WorkloadStep[]; readonly span: Span }
  | {
      readonly kind: "client";
      readonly client: number;
      readonly steps: readonly WorkloadStep[];
      readonly span: Span;
    };

/** The largest value of `times = …`. */
export const MAX_LOGICAL_TIMES = 16;

/** `clients = 2`, a bound or a constant of the application. */
export interface BoundOrConstantSetting {
  readonly kind: "setting";
  readonly name: IdentifierWithSpan;
  readonly value: Expression;
  readonly span: Span;
}

/** One call that a client makes: any one of the alternatives. */
export type WorkloadStep = readonly WorkloadCall[];

export interface WorkloadCall {
  readonly procedure: IdentifierWithSpan;
  readonly arguments: readonly Expression[];
  readonly span: Span;
}
