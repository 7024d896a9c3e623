/** The types of a compiled program. Those that a node's state or a message cannot hold have the kind `other`. */

export type CType =
  | CIntegerOrEnumType
  | { readonly kind: "array"; readonly size: number; readonly item: CType; readonly length: number }
  | CStruct
  | UnsupportedCType;

export interface UnsupportedCType {
  readonly kind: "other";
  readonly size: number;
  readonly what: string;
  /** For a pointer, the type that it points to. */
  readonly target?: () => CType;
  /** For a struct that its file declares but does not define, its tag. */
  readonly declared?: string;
}

export type CIntegerOrEnumType = {
  readonly size: number;
  readonly isSigned: boolean;
  /** Present for a bit field. Its `size` then counts the bytes that hold any of its bits. */
  readonly bits?: BitFieldPosition;
} & (
  | { readonly kind: "integer" /** The name of the built-in type. */; readonly name?: string }
  | { readonly kind: "enum"; readonly names: readonly CEnumerator[] }
);

/** The place of a bit field: it starts `shift` bits above the lowest bit of its first byte. */
export interface BitFieldPosition {
  readonly shift: number;
  readonly width: number;
}

export interface CEnumerator {
  readonly name: string;
  readonly value: number;
}

export interface CStruct {
  readonly kind: "struct";
  readonly name: string;
  readonly size: number;
  readonly fields: readonly CField[];
  /** The file and line that define it. */
  readonly place?: string;
}

export interface CField {
  readonly name: string;
  /** In bytes, from the beginning of the struct. */
  readonly offset: number;
  readonly type: CType;
}

export const isCIntegerOrEnum = (type: CType): type is CIntegerOrEnumType =>
  type.kind === "integer" || type.kind === "enum";

/** The fields that hold no other fields, with their paths and their offsets in the whole. An array counts as its first item. */
export function leafFieldsOf(type: CType, name = "", offset = 0): CField[] {
  if (type.kind === "array") return leafFieldsOf(type.item, `${name}[]`, offset);
  if (type.kind !== "struct") return [{ name, offset, type }];
  return type.fields.flatMap((field) =>
    leafFieldsOf(field.type, `${name}.${field.name}`, offset + field.offset),
  );
}

/** A text that is equal for two types if they have the same layout. */
export function typeLayoutKey(type: CType): string {
  if (type.kind === "array") return `${typeLayoutKey(type.item)}[${type.length}]`;
  if (type.kind === "other") return `${type.what} ${type.size}`;
  if (type.kind === "struct")
    return `{${type.fields.map((field) => `${field.name}@${field.offset}:${typeLayoutKey(field.type)}`)}} ${type.size}`;
  return JSON.stringify([type.size, type.isSigned, type.bits, type.kind === "enum" && type.names]);
}
