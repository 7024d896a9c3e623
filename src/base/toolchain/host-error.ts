/** The harness cannot be built or started, or does not keep to the protocol. The message says what to do. */
export class HostError extends Error {
  override readonly name = "HostError";
}
