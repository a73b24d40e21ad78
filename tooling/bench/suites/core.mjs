import { join } from 'node:path';
import { runComparison } from '../lib/comparison.mjs';
import { startCore } from '../subjects/core.mjs';
import { startProbe } from '../subjects/probe.mjs';

/** For the list of suites and the report. */
export const about =
  'The engine alone: three in-memory members in one process, with empty commands. The probe beside it still uses disks, sockets and 256 bytes per command.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const defaults = { clients: [1, 64, 256, 1_024, 4_096], bytes: [0], allocations: true };
  return runComparison(context, defaults, async function* () {
    // The probe keeps its usual 256-byte commands, so that it stays comparable between suites.
    yield { ...(await startProbe(join(context.folder, 'probe'))), bytes: 256 };
    for (const { suffix, root } of context.checkouts) yield await startCore({ name: `core${suffix}`, root });
  });
}
