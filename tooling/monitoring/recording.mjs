// The format of rolling-deploy.txt: a line for each series, with a value for each scrape. `_` is a scrape without the
// series, and `7*3` is short for `7 7 7`.
import { readFileSync, writeFileSync } from 'node:fs';

export const intervalSeconds = 15;
const file = new URL('rolling-deploy.txt', import.meta.url);

/** @param {readonly Map<string, number>[]} rounds the values of each scrape, by series */
export function writeRecording(rounds) {
  const lines = [...new Set(rounds.flatMap((round) => [...round.keys()]))].sort().map((series) => {
    /** @type {{ value: string, count: number }[]} */
    const runs = [];
    for (const round of rounds) {
      const sample = round.get(series);
      const value = sample === undefined ? '_' : String(Number(sample.toFixed(1)));
      const last = runs.at(-1);
      if (last?.value === value) last.count++;
      else runs.push({ value, count: 1 });
    }
    return `${series}\t${runs.map(({ value, count }) => (count === 1 ? value : `${value}*${count}`)).join(' ')}\n`;
  });
  writeFileSync(file, lines.join(''));
}

/** @returns {{ name: string, labels: Record<string, string>, values: (number | null)[] }[]} null is a gap */
export function readRecording() {
  return [...readFileSync(file, 'utf8').matchAll(/^(\w+)\{(.*)\}\t(.*)$/gm)].map(
    ([, name = '', labels = '', runs = '']) => ({
      name,
      labels: Object.fromEntries([...labels.matchAll(/(\w+)="(.*?)"/g)].map(([, label, value]) => [label, value])),
      values: runs.split(' ').flatMap((run) => {
        const [value, count = 1] = run.split('*');
        return Array(Number(count)).fill(value === '_' ? null : Number(value));
      }),
    }),
  );
}
