import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { spoilEachField } from '../../../../tooling/vitest/spoil.ts';
import { bytesOf, callOf, lists, node, twoBuffers, withPayload } from './spoiled-machine-calls-setup.ts';

beforeAll(async () => {
  await node.start();
  await node.apply(callOf(twoBuffers));
  await node.apply(callOf({ name: 'tea', afterMs: 1 }, 'alarm'));
});
afterAll(() => node.stop());

async function survives(call: () => Promise<unknown>): Promise<void> {
  await call().catch((error) => expect(error.code).not.toBe('RAFT_INTERNAL'));
  expect(node.failure).toBe(null);
}

describe.each(['apply', 'read'])('%s of a state machine beside the map', (method) => {
  it('fails only its call if a field is wrong, in the call or in its data', async () => {
    const valid = callOf(twoBuffers);
    await spoilEachField(valid, (spoil) => survives(() => node[method](spoil(valid))));
    await spoilEachField(twoBuffers, (spoil) => survives(() => node[method](callOf(spoil(twoBuffers)))));
  });

  it('takes its data as a list of bytes too', async () => {
    const call = callOf(twoBuffers);
    const bytes = bytesOf(twoBuffers);
    const { value } = await node[method](call);
    for (const data of [[...bytes], bytes.toJSON(), { ...bytes, length: bytes.length }]) {
      expect((await node[method]({ ...call, data })).value).toEqual(value);
    }
  });
});

it('a command that an earlier release has logged still decodes, although a new call like it is rejected', async () => {
  const listOfBytes = withPayload(['Buffer', 3], [4], [5, 5], 7);
  expect(lists.create().codec.decode(bytesOf(listOfBytes)).payload).toEqual(Buffer.of(7, 7));
  await expect(node.apply(callOf(listOfBytes))).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
});

it('a wrong field in the watch of a state machine fails only that watch', async () => {
  const valid = callOf({}, 'alarm');
  async function watch(query): Promise<void> {
    for await (const _batch of node.watch(query, { progressIntervalMs: 10 })) return;
  }
  await watch(valid);
  await spoilEachField(valid, (spoil) => survives(() => watch(spoil(valid))));
});

it("a codec that wraps a definition's own decodes its commands itself", async () => {
  const data = Buffer.concat([Buffer.of(1), bytesOf(twoBuffers)]).toString('base64');
  const { value } = await node.apply(callOf(twoBuffers));
  expect((await node.apply({ type: 'machine', name: 'wrapped', data })).value).toEqual(value);
});
