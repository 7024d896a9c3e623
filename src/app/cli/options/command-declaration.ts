import type { OptionDeclaration } from "./common-options.ts";

/** The positional arguments of a command: any number, or at most one. */
export interface Operand {
  readonly name: string;
  readonly isMany: boolean;
  readonly about: string;
}

export interface CommandDeclaration {
  readonly about: string;
  readonly operand?: Operand;
  readonly options: { readonly [option: string]: OptionDeclaration };
}
