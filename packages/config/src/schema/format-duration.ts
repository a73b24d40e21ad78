const units = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1_000 };

/** In file notation: `1h30m`, `150ms`. */
export function formatDuration(milliseconds: number): string {
  if (milliseconds === 0) return '0';
  if (milliseconds % 1_000 !== 0) return `${milliseconds}ms`;
  let rest = milliseconds;
  let text = '';
  for (const [unit, ms] of Object.entries(units)) {
    const count = Math.floor(rest / ms);
    if (count > 0) text += `${count}${unit}`;
    rest -= count * ms;
  }
  return text;
}
