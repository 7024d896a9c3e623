/** Debounces `act`: calls it only after `milliseconds` without a further call, since a slider fires many times a second. */
export function debounce<A>(milliseconds: number, act: (argument: A) => void): (argument: A) => void {
  let pause: ReturnType<typeof setTimeout> | undefined;
  return (argument) => {
    clearTimeout(pause);
    pause = setTimeout(() => act(argument), milliseconds);
  };
}
