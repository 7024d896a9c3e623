/** Gives each client its own global variables, as in `globalThis.cache ??= new Map()`. */

type Properties = Map<PropertyKey, PropertyDescriptor>;

/** Make it once the shared modules have loaded. */
export class GlobalVariableSwitch {
  readonly #first: Properties = propertiesOfGlobal();

  /** The global variables that differ from the first ones. Node's lazy globals turn from getters into values by themselves. */
  changes(): Properties {
    const isChanged = (key: PropertyKey, { value, configurable }: PropertyDescriptor): boolean => {
      const first = this.#first.get(key);
      return (
        configurable === true && (first === undefined || ("value" in first && !Object.is(first.value, value)))
      );
    };
    return new Map([...propertiesOfGlobal()].filter(([key, property]) => isChanged(key, property)));
  }

  /** Undoes all changes, and returns them. */
  leave(): Properties {
    const changes = this.changes();
    for (const key of changes.keys()) {
      const first = this.#first.get(key);
      if (first === undefined) Reflect.deleteProperty(globalThis, key);
      else Object.defineProperty(globalThis, key, first);
    }
    return changes;
  }

  enter(changes: Properties): void {
    for (const [key, property] of changes) Object.defineProperty(globalThis, key, property);
  }
}

const propertiesOfGlobal = (): Properties =>
  new Map(Reflect.ownKeys(globalThis).map((key) => [key, Object.getOwnPropertyDescriptor(globalThis, key)!]));
