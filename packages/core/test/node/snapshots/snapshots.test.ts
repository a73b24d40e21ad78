import { crc32 } from 'node:zlib';
import { expect, it, vi } from 'vitest';
import type { Effects, LogWrite } from '../../../src/consensus/state/effects.js';
import { SnapshotStore, type StoredSnapshot } from '../../../src/disk/snapshot-store.js';
import { memoryStorage } from '../../../src/index.js';
import { receivedKey, SnapshotReceiver } from '../../../src/node/snapshots/receiver.js';
import { Snapshots } from '../../../src/node/snapshots/snapshots.js';
import { snapshotAt, snapshotRequest } from '../../consensus/harness/index.js';
import { contextWith } from '../support/context.js';

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function emptyStore(): Promise<SnapshotStore> {
  const storage = memoryStorage();
  await storage.open();
  return new SnapshotStore(storage);
}

const damage = { code: 'RAFT_STORAGE_CORRUPT' };

/** The snapshots of a node that has one at entry 5, in two chunks, and can take another at entry 9. */
async function bench(capture = {}) {
  const store = await emptyStore();
  const metadata = snapshotAt(5, 1, { size: 6, checksum: crc32('onetwo') });
  const latest: StoredSnapshot = { key: { origin: 'own', index: 5, term: 1 }, metadata };
  for (const [at, text] of ['one', 'two'].entries()) await store.putChunk(latest.key, 3 * at, Buffer.from(text));
  async function* stream(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('new');
  }
  const { configuration } = metadata;
  const log = { snapshot: metadata, configurationAt: () => ({ index: 1, configuration }) };
  const snapshots = new Snapshots(
    contextWith({
      options: { stateMachine: {}, compactionIntervalMs: 0, snapshotChunkBytes: 3 },
      applier: { capture: async () => ({ index: 9, term: 1, clusterTime: 0, stream: stream(), ...capture }) },
      replica: {
        log,
        installing: {},
        commit: 0,
        restored: () => {},
        snapshotTaken: () => {},
        installSnapshot: () => false,
      },
      driver: { input: (change: () => void) => change(), time: () => ({}) },
      store,
      latest,
    }),
  );
  return { store, latest, snapshots, log };
}

it('a snapshot that is being read stays until it was read to its end, also when a newer one is taken', async () => {
  const { store, latest, snapshots } = await bench();
  let text = '';
  for await (const chunk of snapshots.export(5, (_, stream) => stream)) {
    text += Buffer.from(chunk).toString();
    await snapshots.snapshotter.take();
  }
  expect(text).toBe('onetwo');
  await settled();
  await expect(store.readFrom(latest, 0)).rejects.toMatchObject(damage);
});

it('an old snapshot stays on disk until the state machine has restored the received one', async () => {
  const { store, latest, snapshots } = await bench();
  const install = snapshotAt(9, 2);
  const reading = snapshots.inspect(0);
  snapshots.installing({ install } as LogWrite);
  await reading;
  await settled();
  expect(await store.readFrom(latest, 0)).toHaveLength(3);
  snapshots.restored(install);
  await settled();
  await expect(store.readFrom(latest, 0)).rejects.toMatchObject(damage);
});

it('if two snapshots are installed in a row, the first stays on disk until the second is restored', async () => {
  const { store, latest, snapshots } = await bench();
  const first = snapshotAt(9, 2);
  const second = snapshotAt(12, 2);
  await store.putChunk(receivedKey(first), 0, Buffer.from('one'));
  snapshots.installing({ install: first } as LogWrite);
  snapshots.installing({ install: second } as LogWrite);
  snapshots.restored(first);
  await settled();
  const received = { key: receivedKey(first), metadata: first };
  expect(await store.readFrom(received, 0)).toHaveLength(3);
  snapshots.restored(second);
  await settled();
  for (const gone of [latest, received]) await expect(store.readFrom(gone, 0)).rejects.toMatchObject(damage);
});

it("a node's own snapshot is deleted if a newer one arrives while it is being published", async () => {
  const { store, snapshots } = await bench();
  const { publish } = store;
  store.publish = async (...given) => {
    await publish.apply(store, given);
    snapshots.installing({ install: snapshotAt(12, 2) } as LogWrite);
  };
  await snapshots.snapshotter.take();
  const own: StoredSnapshot = { key: { origin: 'own', index: 9, term: 1 }, metadata: snapshotAt(9, 1) };
  expect(await store.readFrom(own, 0)).toHaveLength(3);
  snapshots.restored(snapshotAt(12, 2));
  await settled();
  await expect(store.readFrom(own, 0)).rejects.toMatchObject(damage);
});

it('a node stops writing its own snapshot, and releases the captured state, when it receives a newer one', async () => {
  let chunks = 0;
  async function* stream() {
    while (++chunks < 100) {
      if (chunks === 3) log.snapshot = snapshotAt(12, 2);
      yield Buffer.from('new');
    }
  }
  const close = vi.fn(async () => {});
  const { store, snapshots, log } = await bench({ stream: stream(), close });
  expect(await snapshots.snapshotter.take()).toMatchObject({ index: 12 });
  expect(chunks).toBeLessThan(5);
  expect(close).toHaveBeenCalledOnce();
  const own = { key: { origin: 'own', index: 9, term: 1 }, metadata: snapshotAt(9, 1) };
  await expect(store.readFrom(own, 0)).rejects.toMatchObject(damage);
});

it('a received snapshot that is no longer needed is deleted', async () => {
  const { store, snapshots } = await bench();
  const metadata = snapshotAt(7, 2, { checksum: crc32('[]') });
  const chunks = [{ from: 'b', request: snapshotRequest({ snapshot: metadata }) }];
  snapshots.carryOut({ snapshotResponses: [], snapshotsWanted: [], chunks } as unknown as Effects);
  await settled();
  await expect(store.readFrom({ key: receivedKey(metadata), metadata }, 0)).rejects.toMatchObject(damage);
});

it('a snapshot that was corrupted in transit is received again from its beginning', async () => {
  const heard: string[] = [];
  const receiver = new SnapshotReceiver(
    contextWith({
      store: await emptyStore(),
      onStored: (_, index, offset) => heard.push(`${index} from ${offset}`),
      onComplete: (_, { index }) => heard.push(`${index} complete`),
    }),
  );
  const snapshot = snapshotAt(5, 2, { size: 4, checksum: crc32('true') });
  const receive = async (offset: number, text: string): Promise<void> => {
    receiver.receive({ from: 'b', request: snapshotRequest({ snapshot, offset, data: Buffer.from(text) }) });
    await settled();
  };
  await receive(0, 'tr');
  await receive(2, 'eu');
  await receive(2, 'ue');
  await receive(0, 'tr');
  await receive(2, 'ue');
  expect(heard).toEqual(['5 from 2', '5 from 0', '5 from 0', '5 from 2', '5 complete']);
});
