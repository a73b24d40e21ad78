/** The README's cron job outlasts the kill of each of its three processes, and runs no tick twice. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { node, startTimeoutMs } from './processes.mjs';

const ids = ['a', 'b', 'c'];
const ports = await freePorts(ids.length);
const source = readFileSync('cron.mjs', 'utf8').replace(/:700(\d)/g, (_, n) => `:${ports[n - 1]}`);
writeFileSync('app.mjs', `${source}console.log('joined');`);
const instances = ids.map((id) => node('app.mjs', id));
const ticks = () => instances.flatMap(({ stdout }) => stdout.match(/(?<=runs )\S+/g) ?? []);

await until('the first run', () => ticks().length > 0, { timeoutMs: startTimeoutMs });
for (const [i, id] of ids.entries()) {
  await instances[i]?.kill();
  const before = ticks().length;
  await until(`two runs without ${id}`, () => ticks().length >= before + 2);
  instances.push(node('app.mjs', id));
  await instances.at(-1)?.prints(/joined\n/, startTimeoutMs);
}
await Promise.all(instances.map((instance) => instance.kill()));
assert.deepEqual(ticks(), [...new Set(ticks())]);
