/** Where the clocks of nodes start, in milliseconds: the year 2000, because code often takes the time 0 for "never". */
export const CLOCK_START_MILLISECONDS = Date.UTC(2000, 0, 1);
