/** Traces the write path. With `--against`, it compares two builds, and shows the first line in which they differ. */
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { checkArguments, forms, readArguments } from '../scripts/lib/arguments.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { hashOf, traceOf } from './trace.mjs';

const usage = 'usage: node tooling/write-path/run.mjs [--against BUILT_CHECKOUT] [--seeds N] [--from S]';

const { values } = readArguments(usage, {
  options: {
    against: { type: 'string' },
    seeds: { type: 'string', default: '50' },
    from: { type: 'string', default: '1' },
  },
});
checkArguments({ seeds: values.seeds }, forms.count, usage);
checkArguments({ from: values.from }, forms.integer, usage);

/** @param {string} checkout */
const coreOf = (checkout) => import(pathToFileURL(join(resolve(checkout), 'packages/core/dist/index.js')).href);

const core = await coreOf(root);
const otherCore = values.against === undefined ? undefined : await coreOf(values.against);
const first = Number(values.from);
let differing = 0;
for (let seed = first; seed < first + Number(values.seeds); seed++) {
  const ours = await traceOf(seed, core);
  console.log(`seed ${seed}: ${hashOf(ours)}, ${ours.length} lines`);
  const theirs = otherCore === undefined ? ours : await traceOf(seed, otherCore);
  const at = [...ours, undefined].findIndex((line, i) => line !== theirs[i]);
  if (at === -1) continue;
  differing++;
  console.log(`  line ${at + 1} differs\n    here:  ${ours[at] ?? 'the end'}\n    there: ${theirs[at] ?? 'the end'}`);
}
if (otherCore !== undefined) console.log(`${differing} of ${values.seeds} traces differ`);
process.exitCode = differing === 0 ? 0 : 1;
