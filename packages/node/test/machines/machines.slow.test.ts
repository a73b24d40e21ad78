import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MemoryNetwork, MemoryRegistry, memoryDiscovery, memoryStorage, memoryTransport } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { Program } from '../../../../tooling/processes/program.mjs';
import { until } from '../../../../tooling/processes/until.mjs';
import {
  builtUrl,
  newFolder,
  program,
  quiet,
  recordingLogger,
  withoutLoadWarnings,
} from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';
import Alarm from '../support/alarm.mjs';
import bank from '../support/bank.mjs';

const alarm = new URL('../support/alarm.mjs', import.meta.url);

it('state machines are served in the member, through its directory and through endpoints, also after a takeover', async () => {
  const [adminPort] = await freePorts(1);
  const machines = { bank, alarm };
  const options = { dir: newFolder(), adminPort, machines, thread: true, config: quiet };
  await using first = await joinCluster(options);
  await using second = await joinCluster(options);
  await using replica = await joinCluster({ endpoints: `127.0.0.1:${adminPort}`, machines });
  for (const cluster of [first, second, replica]) await cluster.machines.bank.apply('book', 5n);
  await expect(replica.machines.alarm.apply({ name: 1 })).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
  await replica.machines.alarm.apply({ name: 'tea', afterMs: 0 });
  await first.stop();
  expect((await replica.machines.bank.read('balance')).value).toBe(15n);
  expect((await second.machines.alarm.watch().next()).value.events).toEqual(['tea']);
  await expect(joinCluster({ ...options, machines: { alarm } })).rejects.toThrow('bank');
});

it('adds a state machine by a rolling deploy, under writes', async () => {
  const ports = await freePorts(6);
  const peers = [...'abc'].map((id, i) => `${id}=127.0.0.1:${ports[3 + i]}`);
  const settings = [...'abc'].map((id, i) => ({ id, peers, dir: newFolder(), adminPort: ports[i], config: quiet }));
  const members = await Promise.all(settings.map((options) => joinCluster(options)));
  const endpoints = settings.map(({ adminPort }) => `127.0.0.1:${adminPort}`);
  const replica = await joinCluster({ endpoints, machines: { bank } });
  let counted = 0;
  let booked = 0n;
  const load = (async () => {
    for (; booked < 20n; counted++) {
      await replica.kv.txn({ then: [{ type: 'increment', key: 'count' }] });
      await replica.machines.bank.apply('book', 1n).then(
        () => booked++,
        (error) => expect(error.code).toBe('RAFT_UNSUPPORTED_VERSION'),
      );
    }
  })();
  try {
    for (const [i, options] of settings.entries()) {
      expect(booked).toBe(0n);
      await members[i].stop();
      members[i] = await joinCluster({ ...options, machines: { bank } });
    }
    await load;
    for (const { kv, machines } of members) {
      expect((await kv.get('count')).value).toEqual(counted);
      expect((await machines.bank.read('balance')).value).toEqual(20n);
    }
  } finally {
    await Promise.all([replica, ...members].map(({ stop }) => stop()));
  }
}, 180_000);

describe('the option thread', () => {
  it.each([
    ['a class', Alarm],
    ['an instance', new Alarm()],
    ['a function', () => new Alarm()],
  ])('must be false for %s that is not given by URL', async (_, alarm) => {
    for (const [given, option] of [
      [{ machines: { bank, alarm } }, 'machines.alarm'],
      [{ stateMachine: alarm }, 'stateMachine'],
    ]) {
      await expect(joinCluster({ dir: newFolder(), ...given })).rejects.toMatchObject({
        code: 'RAFT_INVALID_CONFIG',
        message: expect.stringMatching(`^${option} is not given by URL.*new URL.*thread: false`),
      });
    }
  });

  it('for a definition that cannot run in a thread: true throws, unset warns, and false is silent', async () => {
    const options = { dir: newFolder(), machines: { bank: { ...bank, module: undefined } } };
    await expect(joinCluster({ ...options, thread: true })).rejects.toThrow('cannot run in a thread');
    for (const thread of [undefined, false]) {
      const logger = recordingLogger();
      await (await joinCluster({ ...options, thread, logger })).stop();
      expect(logger.warnings.join().includes('set thread: false')).toBe(thread === undefined);
    }
  });

  it('must be false to pass a state machine, storage, transport and discovery as objects, which the cluster then uses', async () => {
    const network = new MemoryNetwork();
    const registry = new MemoryRegistry();
    const peers = [...'ab'].map((id, i) => ({ id, address: 'memory', port: i + 1 }));
    const settings = peers.map(({ id, port }) => ({
      ...{ id, dir: newFolder(), config: quiet, bootstrapExpect: 2 },
      stateMachine: new Alarm(),
      storage: memoryStorage(),
      transport: memoryTransport({ network, port }),
      discovery: memoryDiscovery({ registry }),
    }));
    const writes = vi.spyOn(settings[0].storage, 'batch');
    await expect(joinCluster(settings[0])).rejects.toThrow('needs thread: false');
    const members = await Promise.all(settings.map((options) => joinCluster({ ...options, thread: false })));
    await members[0].apply({ name: 'tea', afterMs: 0 });
    await until('the instance of the other member rings', () => settings[1].stateMachine.query().length === 1);
    await Promise.all(members.map(({ stop }) => stop()));
    expect(writes).toHaveBeenCalled();
  });

  it('lets the process exit after stop when it is false', async () => {
    await using service = program(
      { dir: newFolder(), thread: false },
      `const { kv, stop } = await raft.joinCluster(options);
      await recipes.withLock(kv, 'report', () => console.log('locked'));
      await stop();`,
    );
    expect(withoutLoadWarnings(await service.succeeds())).toBe('locked\n');
  });
});

describe('the thread', () => {
  it.each(['command line', 'NODE_OPTIONS'])(
    'does not run a module again that the process has preloaded with --require (source: %s)',
    async (source) => {
      const preload = join(newFolder(), 'agent.cjs');
      writeFileSync(preload, "require('node:fs').writeSync(1, 'preloaded\\n');");
      if (source === 'NODE_OPTIONS') vi.stubEnv(source, `--require "${preload}"`);
      await using service = program(
        { dir: newFolder(), machines: { alarm }, thread: true },
        'await (await raft.joinCluster(options)).stop();',
        source === 'NODE_OPTIONS' ? [] : ['--require', preload],
      );
      vi.unstubAllEnvs();
      expect(withoutLoadWarnings(await service.succeeds())).toBe('preloaded\n');
    },
  );

  it('renews a lock and takes the member over after a deploy has removed the files', async () => {
    const dir = newFolder();
    const release = join(newFolder(), 'release');
    mkdirSync(release);
    const ownFile = (name) => new URL(`../../${name}`, import.meta.url);
    for (const name of ['dist', 'package.json']) cpSync(ownFile(name), join(release, name), { recursive: true });
    cpSync(alarm, join(release, 'alarm.mjs'));
    symlinkSync(ownFile('node_modules'), join(release, 'node_modules'));
    writeFileSync(
      join(release, 'app.mjs'),
      `import { once } from 'node:events';
      import { withLock } from '${builtUrl('coordination')}';
      import { joinCluster } from './dist/index.js';
      const cluster = await joinCluster({ dir: '${dir}', machines: { alarm: new URL('alarm.mjs', import.meta.url) } });
      await Promise.all([once(process, 'SIGUSR2'), console.log('joined')]);
      await withLock(cluster.kv, 'report', () => cluster.machines.alarm.apply({ name: 'tea', afterMs: 0 }));
      await cluster.stop();`,
    );
    await using first = await joinCluster({ dir, machines: { alarm } });
    const second = new Program(process.execPath, [join(release, 'app.mjs')]);
    await second.prints(/joined/);
    rmSync(release, { recursive: true });
    await first.stop();
    second.signal('SIGUSR2');
    expect(withoutLoadWarnings(await second.succeeds())).toBe('joined\n');
  });
});
