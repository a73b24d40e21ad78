import { Readable } from 'node:stream';
import { crc32 } from 'node:zlib';
import { expect, it } from 'vitest';
import { spoilEachField } from '../../../../tooling/vitest/spoil.ts';
import { memoryStorage, RaftNode } from '../../src/index.js';
import { encodeBackup } from '../../src/offline/backup-format.js';

const state = Buffer.of(1, 0, 0, 0, 0);
const configuration = { members: [{ id: 'a', address: 'memory', port: 1 }], voters: ['a'], origin: 'uuid' };
const content = { size: state.length, checksum: crc32(state), created: 1 };
const header = {
  clusterId: 'c',
  nodeId: 'a',
  snapshot: { index: 5, term: 1, clusterTime: 9, configuration, ...content },
};

/** `encodeBackup` writes what `toJSON` returns, with the right checksum. */
function restore(written) {
  const backup = encodeBackup({ ...header, toJSON: () => written }, Readable.from([state]));
  return RaftNode.restore(backup, memoryStorage());
}

it('a backup whose header has a wrong field and the right checksum is restored, or rejected with a reason', async () => {
  expect(await restore(header)).toMatchObject({ index: 5 });
  await expect(restore(null)).rejects.toThrow('its header is malformed');
  await spoilEachField(header, (spoil) =>
    restore(spoil(header)).catch((error) => expect(error.code, error.stack).toMatch(/^RAFT_(?!INTERNAL)/)),
  );
});
