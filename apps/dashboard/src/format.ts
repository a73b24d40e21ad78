export { sizeText as bytes } from '@raft/base/internal';

export const unknown = '–';

export function duration(ms: number | null | undefined): string {
  if (ms === null || ms === undefined) return unknown;
  if (ms > 0 && ms < 9.95) return `${ms.toFixed(1)} ms`;
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${(ms / 1_000).toFixed(ms < 10_000 ? 1 : 0)} s`;
  if (ms < 7_200_000) return `${Math.round(ms / 60_000)} min`;
  return ms < 172_800_000 ? `${Math.round(ms / 3_600_000)} h` : `${Math.round(ms / 86_400_000)} days`;
}

export const number = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 1 });

export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${number(count)} ${count === 1 ? one : many}`;

/** Local time, with the date unless it is today, and the year unless it is this one. */
export function time(at: number | string): string {
  const date = new Date(at);
  const clock = date.toLocaleTimeString('en-GB');
  const today = new Date();
  if (date.toDateString() === today.toDateString()) return clock;
  const year = date.getFullYear() === today.getFullYear() ? undefined : 'numeric';
  return `${date.toLocaleDateString('en-GB', { day: 'numeric', month: 'short', year })} ${clock}`;
}

export const memberLink = (id: string): string => `#/members/${encodeURIComponent(id)}`;

/** A member states its own URL, so only HTTP is linked. */
export function consoleUrl(adminUrl: string | null): string | null {
  return adminUrl !== null && /^https?:\/\//.test(adminUrl) ? `${adminUrl.replace(/\/$/, '')}/dashboard` : null;
}
