import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { forgedLength, refuseForgedLengths } from '../../../../tooling/vitest/forged-length.ts';
import { callOf, node, twoBuffers, withPayload } from './spoiled-machine-calls-setup.ts';

const sparseList = [-7, forgedLength];
const times = (length, make) => Array.from({ length }, (_, i) => make(i));

beforeAll(async () => {
  await node.start();
  await node.apply(callOf(twoBuffers));
  await node.apply(callOf({ name: 'tea', afterMs: 1 }, 'alarm'));
});
afterAll(() => node.stop());

describe.each(['apply', 'read'])('%s of a state machine beside the map', (method) => {
  it.each([
    ['bytes with a forged length', /base64/, withPayload(['Buffer', 3], [4], { length: 5 }, forgedLength)],
    ['bytes from a sparse list', /base64/, withPayload(['Bytes', 3], [4], sparseList)],
    ['a sparse list', /too large/, withPayload(sparseList)],
    ['a sparse list as its type', /^.{0,99}unknown .{0,99}$/, [{ type: 1 }, sparseList]],
    ['a list that doubles 40 times', /too large/, withPayload(...times(40, (i) => [i + 3, i + 3]), 0)],
    [
      'thousands of buffers from one text',
      /repeats/,
      withPayload(
        times(4_000, (i) => i + 5),
        [4],
        'A'.repeat(100_000),
        ...times(4_000, () => ['Buffer', 3]),
      ),
    ],
  ])('rejects %s', async (_, reason, json) => {
    vi.spyOn(process, 'constrainedMemory').mockReturnValue(256 * 1024 * 1024);
    const invalid = { code: 'RAFT_INVALID_COMMAND', message: expect.stringMatching(reason) };
    await refuseForgedLengths(() => expect(node[method](callOf(json))).rejects.toMatchObject(invalid));
  });
});
