/** The README's signal handlers, in a worker that a terminal interrupts. */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { needs } from '../../vitest/platform.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(needs('a POSIX shell'));

const handlers = readFileSync(join(root, 'README.md'), 'utf8').match(
  /^.*process\.on.*SIGINT.*$|^.*SIGINT.*process\.on.*$/gm,
);

/** Resolves when the worker runs its job, which lasts until a file `done` exists. */
async function worker([file, ...args]: string[]) {
  const cwd = newFolder();
  symlinkSync(join(root, 'tooling', 'node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts: { start: 'exec node worker.mjs' } }));
  writeFileSync(
    join(cwd, 'worker.mjs'),
    `import { existsSync } from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { queue } from '@raft/coordination';
    import { joinCluster } from '@raft/node';
    const cluster = await joinCluster({ dir: 'data' });
    const stop = () => (console.log('stopping'), cluster.stop({ timeoutMs: 100_000 }));
    ${handlers.join('\n')}
    cluster.closed.then(() => console.log('stopped'));
    queue(cluster.kv, 'q').work(async () => {
      console.log('job begins');
      while (!existsSync('done')) await sleep(20);
      console.log('job ends');
    });
    await queue(cluster.kv, 'q').push(1);`,
  );
  const env = { ...process.env, npm_config_update_notifier: 'false' };
  const program = new Program(file, args, { cwd, env, detached: true });
  onTestFinished(() => program.kill());
  await program.prints(/job begins/);
  return { program, endJob: () => writeFileSync(join(cwd, 'done'), '') };
}

it.each([
  ['npm start', ['npm', 'start']],
  ['node --watch', [process.execPath, '--watch', 'worker.mjs']],
])('one Ctrl-C under %s lets the job end', async (_, command) => {
  const { program, endJob } = await worker(command);
  // The kernel merges signals that arrive together, so the parent passes its own on only after the first is handled.
  program.child.kill('SIGSTOP');
  program.signal('SIGINT');
  await program.prints(/stopping/);
  program.child.kill('SIGCONT');
  await program.prints(/stopping.*stopping/s);
  endJob();
  await program.exited;
  expect(program.output).toMatch(/job ends.*stopped/s);
});

it('a later Ctrl-C ends a stop that hangs', async () => {
  const { program } = await worker([process.execPath, 'worker.mjs']);
  for (let exit; exit === undefined; exit = await Promise.race([program.exited, sleep(500)])) program.signal('SIGINT');
  expect(await program.exited).toEqual({ code: null, signal: 'SIGINT' });
  expect(program.output).not.toMatch(/stopped/);
});
