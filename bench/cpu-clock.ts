/** The processor time that this process uses from now on, that of all its threads. */

/** @returns what tells the seconds so far */
export function startCpuClock(): () => number {
  const start = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  };
}
