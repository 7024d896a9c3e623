/** The syntax tree of a C file, as `clang -Xclang -ast-dump=json` prints it. */

export interface ClangType {
  readonly qualType: string;
  /** Without its typedefs. */
  readonly desugaredQualType?: string;
}

/** Clang leaves out the file and the line where they are those of the location that it printed last. */
interface Location {
  readonly file?: string;
  readonly line?: number;
  /** Within a macro: where the text stands, and where the macro is used. */
  readonly spellingLoc?: Location;
  readonly expansionLoc?: Location;
}

export interface ClangNode {
  readonly id?: string;
  /** Missing for an absent part, such as the condition of `for (;;)`. */
  readonly kind?: string;
  readonly name?: string;
  readonly type?: ClangType;
  /** The type in `sizeof (TYPE)`. */
  readonly argType?: ClangType;
  /** The type in which `+=` and the like compute. */
  readonly computeResultType?: ClangType;
  readonly opcode?: string;
  readonly castKind?: string;
  readonly value?: string | number;
  readonly referencedDecl?: ClangNode;
  readonly referencedMemberDecl?: string;
  readonly inner?: readonly ClangNode[];
  /** The items of an initializer that does not fill its array. */
  readonly array_filler?: readonly ClangNode[];
  readonly loc?: Location;
  readonly range?: { readonly begin: Location; readonly end: Location };
  /** The file and line where it begins; `undefined` in the headers of the C library. */
  place?: string | undefined;
  /** Whether its text comes from a macro of the C library or of the compiler. */
  isFromLibrary?: boolean;
}

export const clangChildrenOf = (syntax: ClangNode): readonly ClangNode[] =>
  syntax.inner ?? syntax.array_filler ?? [];

/** The declarations of a file and of its headers, with their places. */
export function parseClangDeclarations(json: string): readonly ClangNode[] {
  let file = "";
  let line = 0;
  // The compiler gets the user's files by relative paths.
  const isOwn = (): boolean => !/^(?:[/<]|[A-Za-z]:|$)/.test(file);
  const pass = (location: Location | undefined): void => {
    [file, line] = [location?.file ?? file, location?.line ?? line];
  };
  const follow = (location: Location | undefined): Pick<ClangNode, "place" | "isFromLibrary"> => {
    pass(location?.spellingLoc ?? location);
    const isFromLibrary = !isOwn();
    pass(location?.expansionLoc);
    return { isFromLibrary, place: isOwn() ? `${file.replace(/^\.[\\/]/, "")}:${line}` : undefined };
  };
  const visit = (syntax: ClangNode): void => {
    follow(syntax.loc);
    Object.assign(syntax, follow(syntax.range?.begin));
    follow(syntax.range?.end);
    for (const part of clangChildrenOf(syntax)) visit(part);
  };
  const unit = JSON.parse(json) as ClangNode;
  visit(unit);
  return clangChildrenOf(unit);
}

/** An expression without the parentheses and implicit conversions around it. */
export function unwrapExpression(syntax: ClangNode): ClangNode {
  return syntax.kind === "ParenExpr" || syntax.kind === "ImplicitCastExpr"
    ? unwrapExpression(clangChildrenOf(syntax)[0]!)
    : syntax;
}

/** A text that two expressions share if they are written alike. */
export function expressionSpellingKey(syntax: ClangNode): string {
  const one = unwrapExpression(syntax);
  const own = one.opcode ?? one.name ?? one.referencedDecl?.name ?? one.value ?? one.kind;
  return `(${own}${clangChildrenOf(one).map(expressionSpellingKey).join("")})`;
}
