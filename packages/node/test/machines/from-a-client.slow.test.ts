import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@raft/client';
import { KvClient } from '@raft/kv';
import { defineStateMachine } from '@raft/state-machine';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { newFolder, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';
import Alarm from '../support/alarm.mjs';

const validate = (text) =>
  typeof text === 'string' ? { value: text.trim() } : { issues: [{ message: 'must be a text' }] };
const box = defineStateMachine({
  initial: { held: undefined as unknown },
  commands: {
    put(state, value) {
      state.held = value;
      return value;
    },
    label: (_state, text) => text,
    fence: (_state, key, _entry, tx) => tx.require({ key, exists: true }),
  },
  queries: { held: ({ held }) => held, echo: (_state, value) => value },
  schemas: { label: { '~standard': { version: 1, vendor: 'test', validate } } },
});

class Echo {
  apply = ({ command }) => command;
  query = vi.fn((query) => query);
  async *snapshot() {}
  async restore() {}
}
const echo = new Echo();

const withCodec = join(newFolder(), 'packed.mjs');
writeFileSync(
  withCodec,
  `import { deserialize, serialize } from 'node:v8';
  export const codec = { encode: serialize, decode: deserialize, encodesAnyValue: true };
  export default class { apply() {} query() {} async *snapshot() {} async restore() {} }`,
);

async function serve(given) {
  const [adminPort] = await freePorts(1);
  const member = await joinCluster({ dir: newFolder(), adminPort, config: quiet, thread: false, ...given });
  return { member, endpoints: `127.0.0.1:${adminPort}` };
}

let served;
beforeAll(async () => {
  served = await serve({ machines: { box, echo, alarm: Alarm, packed: withCodec } });
}, 60_000);
afterAll(() => served.member.stop());

async function connected(options = {}) {
  const connection = await connect({ endpoints: served.endpoints, ...options });
  onTestFinished(() => connection.close());
  return connection;
}

describe.each(['says the encoding', 'only fails to decode the question, like 0.14.0'])('a member that %s', (kind) => {
  beforeEach(() => {
    if (kind.startsWith('says')) return;
    const { query } = MapWithMachines.prototype;
    const spy = vi.spyOn(MapWithMachines.prototype, 'query').mockImplementation(function (call) {
      return query.call(this, call.asksEncoding ? { ...call, asksEncoding: undefined } : call);
    });
    return () => spy.mockRestore();
  });

  it("keeps the types of a definition's payloads, results and queries", async () => {
    const value = [new Map([[1n, new Set([new Date(7)])]]), Buffer.from('a'), Uint8Array.of(1), undefined, Number.NaN];
    const remote = (await connected()).machine('box');
    expect((await remote.read('echo', value)).value).toStrictEqual(value);
    expect((await remote.apply('put', value)).value).toStrictEqual(value);
    expect((await served.member.machines.box.read('held')).value).toStrictEqual(value);
  });

  it('gives a class JSON, also a text with options, and runs none of its code to find that out', async () => {
    echo.query.mockClear();
    const remote = (await connected()).machine('echo');
    expect((await remote.apply('text', { timeoutMs: 20_000 })).value).toBe('text');
    expect((await remote.read({ a: [1] })).value).toEqual({ a: [1] });
    expect(echo.query).toHaveBeenCalledOnce();
    await expect(remote.apply({ at: new Date() })).rejects.toThrow('JSON cannot represent');
  });

  it('refuses a state machine that has its own codec, or that the cluster lacks', async () => {
    const connection = await connected();
    await expect(connection.machine('packed').apply(1)).rejects.toThrow('has a codec of its own');
    await expect(connection.machine('bocks').apply('put')).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
    expect((await connection.machine('box').apply('put', 1)).value).toBe(1);
  });
});

it("the member runs a definition's schema, and proposes its output", async () => {
  const remote = (await connected()).machine('box');
  expect((await remote.apply('label', ' tea ')).value).toBe('tea');
  await expect(remote.apply('label', 1)).rejects.toMatchObject({
    code: 'RAFT_INVALID_COMMAND',
    message: expect.stringContaining('payload: must be a text'),
  });
});

it('first commands keep their order with those of the map and their values at the call, and outlast a close', async () => {
  const connection = await connected();
  const kv = new KvClient(connection);
  const value = { n: 1 };
  const calls = [
    connection.machine('box').apply('put', value),
    kv.set('door', 'open'),
    connection.machine('echo').apply(value),
    connection.machine('box').apply('fence', 'door'),
  ];
  value.n = 2;
  await connection.close();
  const [put, set, echoed, fenced] = await Promise.all(calls);
  expect([put.value, echoed.value]).toEqual([{ n: 1 }, { n: 1 }]);
  const indexes = [put.index, set.index, echoed.index, fenced.index];
  expect(indexes).toEqual(indexes.toSorted((a, b) => a - b));
});

it("a failed condition has the map's error", async () => {
  const fenced = (await connected()).machine('box').apply('fence', 'no such key');
  await expect(fenced).rejects.toMatchObject({ code: 'RAFT_CONDITION_FAILED' });
});

it('a class can be watched', async () => {
  const alarm = (await connected()).machine('alarm');
  await alarm.apply({ name: 'tea', afterMs: 0 });
  await using batches = alarm.watch(null);
  expect((await batches.next()).value.events).toEqual(['tea']);
});

it.each([
  ['a text', 'x'.repeat(1_000_000)],
  ['bytes', Buffer.alloc(1_000_000, 7)],
])('a command and its result may have a megabyte of %s', async (_, large) => {
  const { value } = await (await connected()).machine('box').apply('put', large);
  expect(Buffer.from(value).equals(Buffer.from(large))).toBe(true);
});

it('wrong calls are rejected with the next step', async () => {
  const connection = await connected();
  expect(() => connection.machine(box)).toThrow("machine('flags')");
  await expect(connection.machine('box').apply({ type: 'put' })).rejects.toThrow("starts with a handler's name");
  await expect(connection.machine('box').apply('put', { a: new Echo() })).rejects.toThrow('invalid at payload.a');
  await expect(connection.machine('box').apply('put', /a/)).rejects.toThrow('an instance of RegExp');
  await expect(connection.machine('box').watch().next()).rejects.toThrow('has no watches');
  await expect(connection.machine('echo').apply('put', 1, {})).rejects.toThrow('is a class');
  const withItsCodec = await connected({ codec: box.create().codec });
  expect(() => withItsCodec.machine('box')).toThrow('without the option codec');
  await expect(box.client(withItsCodec).apply('put', 1)).rejects.toThrow('connection.machine(');
  await expect(box.client(withItsCodec).read('held')).rejects.toThrow('connection.machine(');
});

it.each([box, Echo])('a cluster with a state machine in place of the map is refused (%#)', async (stateMachine) => {
  const { member, endpoints } = await serve({ stateMachine });
  onTestFinished(() => member.stop());
  const remote = (await connected({ endpoints })).machine('box');
  await expect(remote.apply('put', 1)).rejects.toThrow('in place of the map');
});
