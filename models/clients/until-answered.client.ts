/** What the bundled applications do about a failed request. */

/** Repeats a request until an answer arrives, as `!!` does in `.ado`. So it may take effect twice, and a copy may arrive long after. */
export async function untilAnswered<Answer>(send: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    try {
      return await send();
    } catch {
      // The request may or may not have taken effect.
    }
  }
}
