/** The types of a compiled program, as far as they can stand in the state of a node or in a message. */

export type CType =
  | { readonly kind: "integer"; readonly size: number; readonly isSigned: boolean }
  | {
      readonly kind: "enum";
      readonly size: number;
      readonly isSigned: boolean;
      readonly names: readonly CName[];
    }
  | { readonly kind: "array"; readonly size: number; readonly item: CType; readonly length: number }
  | CStruct
  | { readonly kind: "other"; readonly size: number; readonly what: string };

export interface CName {
  readonly name: string;
  readonly value: number;
}

export interface CStruct {
  readonly kind: "struct";
  readonly name: string;
  readonly size: number;
  readonly fields: readonly CField[];
}

export interface CField {
  readonly name: string;
  /** In bytes, from the beginning of the struct. */
  readonly offset: number;
  readonly type: CType;
}
