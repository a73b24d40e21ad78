import { describe, expect, it } from 'vitest';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

describe('a process that shares the member of another', { timeout: 120_000 }, () => {
  it.each(['better-sqlite3', 'sqlite3'])(
    'takes it over with the configured driver %s, although no native module can be loaded any more',
    async (driver) => {
      const config = { ...quiet, storage: { sqlite: { driver, worker_thread: 'never' } } };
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
    },
  );
});
