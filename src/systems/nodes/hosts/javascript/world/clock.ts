/** The time and the timers of one node. */

/** The timers whose callbacks are running. */
const running = new Set<Timer>();

/** What `setTimeout`, `setInterval` and `setImmediate` return. */
export class Timer {
  readonly clock: VirtualClock;
  readonly run: (...given: unknown[]) => void;
  readonly given: readonly unknown[];
  readonly delay: number;
  readonly repeats: boolean;
  /** How long it still has to wait; 0 unless it is pending. */
  remaining = 0;
  /** It gets one when it is converted to a number. */
  id = 0;
  isReferenced = true;

  constructor(
    clock: VirtualClock,
    { run, given, delay, repeats }: Pick<Timer, "run" | "given" | "delay" | "repeats">,
  ) {
    this.clock = clock;
    this.run = run;
    this.given = given;
    this.delay = delay;
    this.repeats = repeats;
  }

  /** Node has no public way to ask whether a timer is over, so libraries read this. */
  get _destroyed(): boolean {
    return ![...running, ...this.clock.timers, ...this.clock.immediates].includes(this);
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.isReferenced;
  }

  refresh(): this {
    return this.clock.schedule(this.close());
  }

  close(): this {
    this.clock.cancel(this);
    return this;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    this.id ||= ++this.clock.ids;
    return this.id;
  }
}

/** Time passes only when a timer fires or the harness advances it. A dump walks it, and private members would need the inspector. */
export class VirtualClock {
  /** The pending timers, the earliest first. */
  readonly timers: Timer[] = [];
  /** Immediates, and timers without a delay: they run before the call ends. */
  readonly immediates: Timer[] = [];
  ids = 0;
  /** Milliseconds since the node first read the clock. Until then it stands still, which keeps more states equal. */
  elapsed: number | undefined = undefined;
  /** How much more time passes in this call. */
  ahead = 0;

  read(): number {
    this.elapsed ??= 0;
    return this.elapsed;
  }

  schedule<T extends Timer>(timer: T): T {
    if (timer.delay === 0) this.immediates.push(timer);
    else {
      // Node drops the fraction. The test of `env.fire` still sees it.
      timer.remaining = Math.trunc(timer.delay);
      this.timers.splice(
        this.timers.findLastIndex(({ remaining }) => remaining <= timer.remaining) + 1,
        0,
        timer,
      );
    }
    return timer;
  }

  /** Takes a timer or its number, and ignores anything else. */
  cancel(given: unknown): void {
    running.delete(given as Timer);
    const id = typeof given === "object" ? 0 : Number(given);
    for (const list of [this.timers, this.immediates]) {
      const at = list.findIndex((timer) => timer === given || (id > 0 && timer.id === id));
      if (at >= 0) list.splice(at, 1)[0]!.remaining = 0;
    }
  }

  /** Moves on to the time of a pending timer, and runs it. Earlier timers become due, and stay pending. */
  fire(timer: Timer): void {
    this.pass(timer.remaining);
    this.cancel(timer);
    if (timer.repeats) this.schedule(timer);
    running.add(timer);
    try {
      Reflect.apply(timer.run, timer, timer.given);
    } finally {
      running.delete(timer);
    }
  }

  /** The next timer that runs in this call. If there is none, the rest of `ahead` passes. */
  next(): Timer | undefined {
    if (this.immediates.length > 0 || this.ahead === 0) return this.immediates[0];
    const [first] = this.timers;
    const isDue = first !== undefined && first.remaining <= this.ahead;
    const milliseconds = isDue ? first.remaining : this.ahead;
    this.pass(milliseconds);
    this.ahead -= milliseconds;
    if (!isDue) return undefined;
    // Other timers may be due at the same time.
    const due = this.timers.splice(0, this.timers.findLastIndex(({ remaining }) => remaining === 0) + 1);
    this.immediates.push(...due);
    return first;
  }

  pass(milliseconds: number): void {
    if (this.elapsed !== undefined) this.elapsed += milliseconds;
    for (const timer of this.timers) timer.remaining = Math.max(0, timer.remaining - milliseconds);
  }
}
