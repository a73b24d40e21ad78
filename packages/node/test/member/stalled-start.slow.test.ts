import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { builtUrl, newFolder, program } from '../../../../tooling/vitest/member-setting.ts';

it.each([
  ['waits in the thread', 'if (!isMainThread) await new Promise((done) => setTimeout(done, 1e9));', 'its thread'],
  [
    'blocks the thread',
    'if (!isMainThread) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);',
    'its thread',
  ],
  ['waits in the application', 'await new Promise(() => {});', 'the state machines'],
])('if a module %s, the start warns, obeys its signal, and lets the process exit', async (_, stall, subject) => {
  const stateMachine = join(newFolder(), 'machine.mjs');
  writeFileSync(
    stateMachine,
    `import { isMainThread } from 'node:worker_threads';
    import { KvStateMachine } from '${builtUrl('kv')}';
    ${stall}
    export default () => new KvStateMachine();`,
  );
  await using service = program(
    { dir: newFolder(), stateMachine },
    `const [aborting, keepAlive] = [new AbortController(), setInterval(() => {}, 1_000)];
    const warn = (_, message) => message.includes('waiting for ${subject}') && aborting.abort('given up');
    const logger = { trace() {}, debug() {}, info() {}, error() {}, warn };
    const outcome = await raft.joinCluster({ ...options, logger, signal: aborting.signal }).catch((error) => error);
    clearInterval(keepAlive);
    process.once('beforeExit', () => console.log('exits:', outcome));`,
  );
  await service.prints(/exits: given up/);
});
