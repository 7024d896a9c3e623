import type { OptionDeclaration } from "./common-options.ts";

/** The positional arguments of a command: any number, or at most one. */
export interface CommandOperand {
  readonly name: string;
  readonly isMany: boolean;
  readonly about: string;
}

export interface CommandDeclaration {
  readonly about: string;
  readonly operand?: CommandOperand;
  readonly options: { readonly [option: string]: OptionDeclaration };
}
