import { expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder, program, quiet } from './support/setting.ts';

const onlyLogs = "process.on('unhandledRejection', console.log).on('uncaughtException', console.log)";

it.each([
  ['joinCluster', 1, onlyLogs],
  ['joinCluster', 1, "process.on('uncaughtException', console.log)"],
  ['joinCluster', 1, `${onlyLogs}; member.closed.finally(() => {})`],
  ['joinCluster', 0, 'member.closed.catch(() => {})'],
  ['startNode', 1, onlyLogs],
  ['startNode', 0, 'member.node.closed.catch(() => {})'],
  ['startNode', 0, "member.node.once('node.failed', () => {})"],
])(
  'when a member started by %s fails, the process exits with code %i if its error handling is: %s',
  async (start, code, handling) => {
    const [port] = await freePorts(1);
    await using service = program(
      { id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), config: quiet },
      `const member = await raft.${start}(options);
    ${handling};
    setInterval(() => {}, 1_000);
    (await import('node:fs')).renameSync(options.dir, options.dir + '-moved');
    await member.kv.set('key', 1).catch(() => console.log('the write has failed'));
    await member.stop();
    setTimeout(() => process.exit(0), ${code === 0 ? 1_000 : 20_000});`,
    );
    expect(await service.exited).toMatchObject({ code });
    expect(service.stdout).toContain('the write has failed');
  },
);
