import { expect, it } from 'vitest';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

it('a process takes the member over with better-sqlite3, although no native module can be loaded any more', async () => {
  const config = { ...quiet, storage: { sqlite: { driver: 'better-sqlite3', worker_thread: 'never' } } };
  const options = { dir: newFolder(), thread: false, config };
  await using first = await joinCluster(options);
  await first.kv.set('a', 1);
  await using second = program(
    options,
    `const cluster = await raft.joinCluster(options);
    process.dlopen = () => { throw new Error('a deploy has removed the file'); };
    await new Promise((resolve) => {
      process.once('SIGUSR2', resolve);
      console.log('joined');
    });
    console.log('value:', (await cluster.kv.get('a')).value);
    await cluster.stop();`,
  );
  await second.prints(/joined/);
  await first.stop();
  second.child.kill('SIGUSR2');
  await second.succeeds();
  expect(second.stdout).toContain('value: 1');
}, 120_000);
