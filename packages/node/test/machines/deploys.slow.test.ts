import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { builtUrl, newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

const reserve = 'reserve: (state, seat) => state.taken.push(seat)';

/** Writes a release's module, and returns its path. */
function release(definition) {
  const file = join(newFolder(), 'seats.mjs');
  writeFileSync(
    file,
    `import { defineStateMachine } from '${builtUrl('state-machine')}';
    export default defineStateMachine({ initial: { taken: [] }, queries: { all: (state) => state.taken }, ${definition} });`,
  );
  return file;
}

/** A class without a digest. */
function classRelease(apply) {
  const file = join(newFolder(), 'seats.mjs');
  writeFileSync(
    file,
    `import { json } from 'node:stream/consumers';
    export default class {
      taken = [];
      apply({ command: { payload: seat } }) { ${apply} }
      query() { return [...this.taken]; }
      async *snapshot() { yield Buffer.from(JSON.stringify(this.taken)); }
      async restore(stream) { this.taken = await json(stream); }
    }`,
  );
  return file;
}

const forms = {
  machines: [(seats) => ({ machines: { seats } }), (cluster) => cluster.machines.seats, 'cluster.machines.seats'],
  stateMachine: [(stateMachine) => ({ stateMachine }), (cluster) => cluster, 'cluster'],
};

describe.each(Object.keys(forms))('with %s', (form) => {
  const [optionsFor, seatsOf, seatsText] = forms[form];
  const taken = async (cluster) => (await seatsOf(cluster).read({ type: 'all' })).value;

  it.each([
    [
      'a definition',
      () => release(`commands: { ${reserve} }`),
      () => release('commands: { reserve: (state) => state.taken.push("other") }'),
    ],
    ['a class', () => classRelease('return this.taken.push(seat);'), () => classRelease('return 0;')],
  ])(
    'with %s, changed code is rejected after a kill, and keeps the state after a graceful stop',
    async (_, before, after) => {
      const [old, next] = [before(), after()].map(optionsFor);
      const base = { dir: newFolder(), config: quiet };
      await using first = program(
        { ...base, ...old },
        `const cluster = await raft.joinCluster(options);
      await ${seatsText}.apply({ type: 'reserve', payload: '1A' });
      setTimeout(() => process.kill(process.pid, 'SIGKILL'), 500);`,
      );
      expect((await first.exited).signal).toBe('SIGKILL');
      await expect(joinCluster({ ...base, ...next })).rejects.toThrow(
        /state machine 'seats' does not replay.*'reserve'/,
      );
      await (await joinCluster({ ...base, ...old })).stop();
      await using changed = await joinCluster({ ...base, ...next });
      expect(await taken(changed)).toEqual(['1A']);
    },
  );

  it.each([
    [
      'version',
      'version: 2, since: { cancel: 2 }, migrate: { 2: (state) => void state.taken.push("crew") },',
      ['crew'],
    ],
    ['command', '', []],
  ])(
    "a state machine's new %s cannot be used until every process with older code that shares the directory has stopped",
    async (_, more, migrated) => {
      const base = { dir: newFolder(), config: quiet };
      const old = { ...base, ...optionsFor(release(`commands: { ${reserve} }`)) };
      const next = {
        ...base,
        ...optionsFor(release(`${more} commands: { ${reserve}, cancel: (s) => s.taken.shift() }`)),
      };
      await using first = await joinCluster(old);
      await using second = await joinCluster(old);
      await seatsOf(first).apply({ type: 'reserve', payload: '1A' });
      const cancel = (cluster) => seatsOf(cluster).apply({ type: 'cancel' });
      // The newest process takes the member over. Its deploy fails, so the member goes back.
      await using failing = await joinCluster(next);
      await first.stop();
      for (let tries = 0; tries < 15; tries++) {
        await expect(cancel(failing)).rejects.toThrow('another process of its directory has older code');
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      await failing.stop({ graceful: false });
      expect(await taken(second)).toEqual(['1A']);
      await using last = await joinCluster(next);
      await second.stop();
      await cancel(last);
      expect(await taken(last)).toEqual(migrated);
    },
  );
});

it('processes with the old code can still use their directory after a process that adds a state machine crashes at startup', async () => {
  const old = { dir: newFolder(), config: quiet };
  const next = { ...old, machines: { seats: release(`commands: { ${reserve} }`) } };
  const crash = async () => {
    await using worker = program(next, `await raft.joinCluster(options); throw new Error('SMTP_URL is not set');`);
    expect((await worker.exited).code).toBe(1);
  };
  {
    await using first = await joinCluster(old);
    await using second = await joinCluster(old);
    await crash();
    for (const { kv } of [first, second]) await kv.set('key', 1);
  }
  // Alone too, since the state machine got no command.
  await crash();
  await using rolledBack = await joinCluster(old);
  await using added = await joinCluster(next);
  const reserving = () => added.machines.seats.apply({ type: 'reserve', payload: '1A' });
  await expect(reserving()).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
  await rolledBack.stop();
  await expect.poll(() => reserving().then(({ value }) => value)).toBe(1);
  await expect(joinCluster(old)).rejects.toThrow("the state machine 'seats'");
});

describe('a stateMachine', () => {
  const booking = `const cluster = await raft.joinCluster(options);
    console.log('booked', (await cluster.apply({ type: 'reserve', payload: '1A' })).value);
    await cluster.stop();
    process.exit();`;
  const preload = (text) => {
    const file = join(newFolder(), 'preload.cjs');
    writeFileSync(file, text);
    return file;
  };

  it.each(['--require', '--import'])(
    'in a worker thread sees the globals set by a module that is preloaded with %s',
    async (flag) => {
      const stateMachine = release('commands: { reserve: () => Money.cents }');
      const flags = [flag, preload('globalThis.Money = { cents: 150 };')];
      await using service = program({ dir: newFolder(), stateMachine, thread: true }, booking, flags);
      expect(await service.succeeds()).toContain('booked 150');
    },
  );

  it('in a worker thread still starts, with a warning, if a preloaded module fails when it runs again in that thread', async () => {
    const [port] = await freePorts(1);
    const flags = ['--require', preload(`require('node:net').createServer().listen(${port}, '127.0.0.1');`)];
    const stateMachine = release(`commands: { ${reserve} }`);
    await using service = program({ dir: newFolder(), stateMachine, thread: true }, booking, flags);
    expect(await service.succeeds()).toMatch(
      /without the process's preloads.*EADDRINUSE.*booked 1|booked 1.*EADDRINUSE/s,
    );
  });
});
