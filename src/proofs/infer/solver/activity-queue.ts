/** The variables of a SAT solver in a heap, so that those of recent conflicts come first. */

const DECAY = 1.05;
const MAX_ACTIVITY = 1e100;

export class VariableActivityHeap {
  readonly #heap: number[] = [];
  /** Where each variable is in the heap; −1 if it is not. */
  readonly #places: number[] = [];
  #activities: number[] = [];
  #increment = 1;

  /** Adds a variable unless it is there. New variables must come in their order. */
  offer(variable: number): void {
    if (variable === this.#places.length) this.#activities.push(0);
    else if (this.#places[variable]! >= 0) return;
    this.#rise(variable, this.#heap.length);
  }

  bump(variable: number): void {
    this.#activities[variable]! += this.#increment;
    if (this.#places[variable]! >= 0) this.#rise(variable, this.#places[variable]!);
  }

  /** Lets later bumps count for more than all earlier ones. */
  decay(): void {
    this.#increment *= DECAY;
    if (this.#increment < MAX_ACTIVITY) return;
    this.#activities = this.#activities.map((activity) => activity / MAX_ACTIVITY);
    this.#increment /= MAX_ACTIVITY;
  }

  take(): number | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (first === undefined) return undefined;
    if (heap.length > 0) this.#sink(last!);
    this.#places[first] = -1;
    return first;
  }

  #rise(variable: number, from: number): void {
    const activities = this.#activities;
    let place = from;
    for (let parent = (place - 1) >> 1; place > 0; parent = (place - 1) >> 1) {
      if (activities[this.#heap[parent]!]! >= activities[variable]!) break;
      this.#put(this.#heap[parent]!, place);
      place = parent;
    }
    this.#put(variable, place);
  }

  #sink(variable: number): void {
    const heap = this.#heap;
    const activities = this.#activities;
    let place = 0;
    for (let child = 1; child < heap.length; child = 2 * place + 1) {
      if (child + 1 < heap.length && activities[heap[child + 1]!]! > activities[heap[child]!]!) child++;
      if (activities[heap[child]!]! <= activities[variable]!) break;
      this.#put(heap[child]!, place);
      place = child;
    }
    this.#put(variable, place);
  }

  #put(variable: number, place: number): void {
    this.#heap[place] = variable;
    this.#places[variable] = place;
  }
}
