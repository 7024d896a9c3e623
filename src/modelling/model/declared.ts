/** Remembers where systems, actions and properties were declared, for messages about mistakes that have no stack of their own. */

const declarations = new WeakMap<object, Error>();

/** Notes that the caller declares `thing`, and returns it. */
export function recordDeclarationSite<T>(thing: T): T {
  if (Object(thing) === thing) declarations.set(thing as object, new Error());
  return thing;
}

/** An error with the stack of the declaration of a system, a property, or the body of an action. */
export const declarationSiteOf = (thing: unknown): Error | undefined => declarations.get(thing as object);

/** For a function in which Muchado has wrapped one of the model's, that one. */
export const originalsByWrapper = new WeakMap<object, (...given: never[]) => unknown>();
