/** A duration in its shortest form. */
export function duration(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${Math.round(ms / 1_000)} s`;
  if (ms < 7_200_000) return `${Math.round(ms / 60_000)} min`;
  return `${Math.round(ms / 3_600_000)} h`;
}

export const count = (value: number): string => value.toLocaleString('en');

/** The time of day, for comparison with other logs. */
export function clock(wallTime: number): string {
  return new Date(wallTime).toLocaleTimeString('en-GB');
}
