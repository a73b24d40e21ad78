import { once } from 'node:events';
import { constants } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { memoryStorage } from '@raft/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { CallLimit, timeoutMsOf } from '../src/grpc/call-limit.ts';
import { startCluster } from './cluster.ts';
import { rawConnection, rawPost, sessionOf } from './connections.ts';

vi.setConfig({ testTimeout: 60_000 });

/** A member whose log makes no progress until `resume`, and calls of the key `k` to it. */
async function stalledMember() {
  let stall: Promise<void> | undefined;
  let resume = () => {};
  const storage = memoryStorage();
  const batch = storage.batch.bind(storage);
  storage.batch = async (...args) => {
    await stall;
    return batch(...args);
  };
  // Without a read index, reads wait for the log too.
  const { members, stop } = await startCluster(1, {}, { storage, replicationBatchSize: 1, enableReadIndex: false });
  onTestFinished(() => Promise.all([resume(), stop()]));
  const [{ client, node, url }] = members;
  await client.put('k').value('first');
  stall = new Promise((resolve) => {
    resume = resolve;
  });
  const session = sessionOf(url);
  const call = (method: string, headers = {}) =>
    session
      .request({
        ':method': 'POST',
        ':path': `/etcdserverpb.KV/${method}`,
        'content-type': 'application/grpc',
        ...headers,
      })
      .on('error', () => {})
      .end(Buffer.of(0, 0, 0, 0, 3, 10, 1, 107));
  const appliedPuts = async () => {
    resume();
    await client.put('last').value('');
    return Number((await client.get('k').exec()).kvs[0].version) - 1;
  };
  return { node, url, call, appliedPuts };
}

const statusOf = async (stream) => (await once(stream, 'response'))[0]['grpc-status'];
const puts = 100;

describe('writes that still wait are dropped', () => {
  it('at their deadline, even if the client stays', async () => {
    const { call, appliedPuts } = await stalledMember();
    const calls = Array.from({ length: puts }, () => statusOf(call('Put', { 'grpc-timeout': '300m' })));
    expect(await Promise.all(calls)).toContain('4');
    expect(await appliedPuts()).toBeLessThan(puts / 2);
  });

  it('when the client cancels them', async () => {
    const { call, appliedPuts } = await stalledMember();
    const roundTrip = () => statusOf(call('Put', { 'grpc-timeout': '50m' }));
    const streams = Array.from({ length: puts }, () => call('Put'));
    await roundTrip();
    for (const stream of streams) stream.close(constants.NGHTTP2_CANCEL);
    await roundTrip();
    expect(await appliedPuts()).toBeLessThan(puts / 2);
  });
});

it('a write through the gateway is applied although its client closes the connection at once', async () => {
  const { url, call, appliedPuts } = await stalledMember();
  const put = () => once(rawConnection(url).end(rawPost('kv/put', '{"key":"aw=="}')).resume(), 'close');
  await Promise.all(Array.from({ length: 20 }, put));
  await statusOf(call('Range', { 'grpc-timeout': '50m' }));
  expect(await appliedPuts()).toBe(20);
});

describe('a read that still waits ends', () => {
  it('at its deadline, also through the gateway', async () => {
    const { call, url } = await stalledMember();
    const headers = { 'grpc-timeout': '50m' };
    expect(await statusOf(call('Range', headers))).toBe('4');
    expect((await fetch(`${url}/v3/kv/range`, { method: 'POST', headers, body: '{"key":"aw=="}' })).status).toBe(504);
  });

  it('when the client cancels it', async () => {
    const { call, node } = await stalledMember();
    const read = vi.spyOn(node, 'read');
    const position = () => read.mock.calls.findIndex(([query]) => JSON.stringify(query).includes('"range"'));
    const stream = call('Range');
    await eventually(() => expect(position()).not.toBe(-1));
    stream.close(constants.NGHTTP2_CANCEL);
    await expect(read.mock.results[position()].value).rejects.toThrow('context canceled');
  });
});

it('grpc-timeout is read in all its units, and ignored if it is malformed', () => {
  expect(['1H', '2M', '3S', '4m', '5000u', '6000000n'].map(timeoutMsOf)).toEqual([3_600_000, 120_000, 3_000, 4, 5, 6]);
  for (const header of [undefined, '', '5', 'm', '-1S', '1.5S', '1s']) expect(timeoutMsOf(header)).toBe(Infinity);
});

it("a distant deadline leaves the node's timeout in force", () => {
  expect(new CallLimit(3_600_000).options(30_000)).not.toHaveProperty('timeoutMs');
});

it.each(['Put', 'Range'])("a deadline does not extend the node's configured timeout of a %s", async (method) => {
  const { call, node } = await stalledMember();
  node.updateConfig({ applyTimeoutMs: 100, readTimeoutMs: 100 });
  // On a busy machine, the last commit may be recent enough for the stall to pass as an overload.
  expect(await statusOf(call(method, { 'grpc-timeout': '9S' }))).toBeOneOf(['14', '8']);
});

it.each(['session', 'read'])("a node's own %s gets a real signal, which a success does not abort", async (method) => {
  const { members, stop } = await startCluster(1);
  onTestFinished(() => stop());
  const [{ client, node }] = members;
  const signals: AbortSignal[] = [];
  const wrap = (target, name: string) => {
    const inherited = target[name].bind(target);
    target[name] = async (request, options) => {
      if (options?.signal) signals.push(options.signal, AbortSignal.any([options.signal]));
      await sleep(1, undefined, { signal: options?.signal });
      return inherited(request, options);
    };
    return target;
  };
  const session = node.session.bind(node);
  wrap(node, 'apply');
  if (method === 'read') wrap(node, 'read');
  else node.session = () => wrap(session(), 'apply');
  await client.put('k').value('v');
  expect(await client.get('k').string()).toBe('v');
  expect(signals[0]).toBeInstanceOf(AbortSignal);
  expect(signals.some(({ aborted }) => aborted)).toBe(false);
});
