import { expect, it } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';

const onlyLogs = "process.on('unhandledRejection', console.log).on('uncaughtException', console.log)";

it.each([
  [1, onlyLogs],
  [1, "process.on('uncaughtException', console.log)"],
  [1, `${onlyLogs}; member.closed.finally(() => {})`],
  [0, 'member.closed.catch(() => {})'],
])('when a member fails, the process exits with code %i if its error handling is: %s', async (code, handling) => {
  const [port] = await freePorts(1);
  await using service = program(
    { id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), config: quiet },
    `const member = await raft.joinCluster(options);
    ${handling};
    setInterval(() => {}, 1_000);
    (await import('node:fs')).renameSync(options.dir, options.dir + '-moved');
    await member.kv.set('key', 1).catch(() => console.log('the write has failed'));
    await member.stop();
    setTimeout(() => process.exit(0), ${code === 0 ? 1_000 : 20_000});`,
  );
  expect(await service.exited).toMatchObject({ code });
  expect(service.stdout).toContain('the write has failed');
});

/** A service whose member fails after `setUp` has run. A timer keeps it alive, as a server would. */
function failing(port, setUp) {
  return program(
    { id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), config: quiet },
    `const member = await raft.joinCluster(options);
    ${setUp};
    setInterval(() => {}, 1_000);
    (await import('node:fs')).renameSync(options.dir, options.dir + '-moved');
    await member.kv.set('key', 1).catch(() => {});`,
  );
}

it('an error tracker gets the time to send the failure of a member, which has closed by then', async () => {
  const [port] = await freePorts(1);
  // The delay stands for the handshake with a distant server. Timers run in order, however busy the machine is.
  const tracker = `const { createServer } = await import('node:net');
    process.on('unhandledRejection', (error) => {
      createServer().listen(${port}, '127.0.0.1', () => console.log('the port is free'));
      setTimeout(() => console.log('sent', error.code), 1_500);
    })`;
  await using service = failing(port, tracker);
  expect(await service.exited).toMatchObject({ code: 1 });
  expect(service.stdout).toMatch(/^the port is free\nsent RAFT_\w+\n$/);
});

it('without a handler the process does not wait: the failure is an uncaught exception', async () => {
  const [port] = await freePorts(1);
  const watching = `process.on('uncaughtExceptionMonitor', () => {
    console.log('uncaught');
    setImmediate(() => console.log('still running'));
  })`;
  await using service = failing(port, watching);
  expect(await service.exited).toMatchObject({ code: 1 });
  expect(service.stdout).toBe('uncaught\n');
});
