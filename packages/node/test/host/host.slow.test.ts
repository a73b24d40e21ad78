import { chmodSync, chownSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { outputOf } from '../../../../tooling/processes/command.mjs';
import { builtUrl, newFolder, program, quiet, recordingLogger } from '../../../../tooling/vitest/member-setting.ts';
import { asUser, nobody } from '../../../../tooling/vitest/other-user.ts';
import { needs } from '../../../../tooling/vitest/platform.ts';
import { joinCluster } from '../../src/index.ts';

describe('a process whose release is pruned', { timeout: 120_000 }, () => {
  /** Two releases with a link each to the same data directory. */
  function releases(name = 'data') {
    const root = newFolder();
    mkdirSync(join(root, name));
    return ['1', '2'].map((release) => {
      const [folder, dir, config] = ['', 'data', 'raft.json'].map((file) => join(root, release, file));
      mkdirSync(folder);
      symlinkSync(join(root, name), dir);
      writeFileSync(config, JSON.stringify({ consensus: { observability: { logging: { level: 'warn' } } } }));
      return { folder, dir, config };
    });
  }

  it.each(['data', 'long'.repeat(30)])('takes the member over in the directory %s', async (name) => {
    const [old, current] = releases(name);
    await using web = await joinCluster({ dir: current.dir, config: quiet });
    await using worker = await joinCluster({ dir: old.dir, config: quiet });
    await web.kv.set('a', 1);
    rmSync(old.folder, { recursive: true });
    await web.stop();
    expect(await worker.kv.get('a')).toMatchObject({ value: 1 });
  });

  it('takes the member over once its configuration file is back', async () => {
    const [{ dir, config }] = releases();
    const logger = recordingLogger();
    await using web = await joinCluster({ dir, config });
    await using worker = await joinCluster({ dir, config, logger });
    renameSync(config, `${config}.aside`);
    await web.stop();
    await expect.poll(() => logger.warnings.join()).toContain(`${config} was deleted`);
    renameSync(`${config}.aside`, config);
    await worker.kv.set('a', 1);
    expect(await worker.kv.get('a')).toMatchObject({ value: 1 });
  });

  it('waits for a newer process if its configuration file is gone', async () => {
    const [old, { dir, config }] = releases();
    const logger = recordingLogger();
    await using web = await joinCluster({ dir, config });
    await using worker = await joinCluster({ dir: old.dir, config: old.config, logger });
    rmSync(old.folder, { recursive: true });
    await web.stop();
    await expect.poll(() => logger.warnings.join()).toContain(`${old.config} was deleted`);
    const writing = worker.kv.set('a', 1);
    await using restarted = await joinCluster({ dir, config });
    await writing;
    expect(await restarted.kv.get('a')).toMatchObject({ value: 1 });
  });
});

it('a service names what a script of root has left, with the command that repairs it', async (context) => {
  needs('the rights of root')(context);
  const folder = newFolder();
  chmodSync(folder, 0o755);
  chownSync(folder, nobody, nobody);
  const dir = join(folder, "the service's data");
  const service = async () => {
    const source = `const { joinCluster } = await import('${builtUrl('node')}');
      await joinCluster({ dir: ${JSON.stringify(dir)} }).then((cluster) => cluster.stop(), ({ message }) => console.log(message));`;
    const running = asUser(nobody, process.execPath, ['--input-type=module', '-e', source]);
    await running.succeeds();
    return running.stdout;
  };
  expect(await service()).toBe('');
  await program({ dir }, 'await raft.joinCluster(options); process.exit(0);').succeeds();
  const [, repair] = /member\.sock belongs to root.*run: sudo (chown .*)/.exec(await service());
  await outputOf('sh', ['-c', repair]);
  expect(await service()).toBe('');
}, 120_000);
