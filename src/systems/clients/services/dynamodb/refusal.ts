/** An error with which DynamoDB answers a request. It is thrown before anything is written, and becomes a reply with the status 400. */
export class Refusal extends Error {
  override readonly name: string;
  /** Further fields of the reply, such as the reasons of a cancellation. */
  readonly details: object;

  constructor(name: string, message: string, details: object = {}) {
    super(message);
    this.name = name;
    this.details = details;
  }
}

/** @throws Refusal, as a ValidationException */
export function rejectAsInvalid(message: string): never {
  throw new Refusal("ValidationException", message);
}
