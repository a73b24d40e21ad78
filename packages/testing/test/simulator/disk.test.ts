import { describe, expect, it } from 'vitest';
import { Disk } from '../../src/simulator/disk/disk.js';
import type { DiskOp } from '../../src/simulator/disk/image.js';
import type { LogWatcher } from '../../src/simulator/disk/log-image.js';
import { Rng } from '../../src/simulator/engine/random.js';

describe('the order in which a log is written', () => {
  it('is told from its end', () => {
    const { disk, complaints } = diskWith(block(1, 5));
    disk.issue([block(6, 8)]);
    expect(complaints).toEqual([]);
    disk.issue([block(10, 11)]);
    expect(complaints).toEqual(['entries 10 to 11 were written to a log that ends at 8']);
  });

  it('goes on behind the snapshot when what that covers is lost', () => {
    const { disk, complaints } = diskWith(block(1, 5), snapshot(5));
    disk.damage(new Rng(1, 'damage'), 'l');
    disk.issue([block(6, 8)]);
    expect(complaints).toEqual([]);
  });

  it('does not begin behind the snapshot while the log has more', () => {
    const { disk, complaints } = diskWith(block(1, 8), snapshot(5));
    disk.issue([block(6, 9)]);
    expect(complaints).toEqual(['entries 6 to 9 were written to a log that ends at 8']);
  });
});

describe('cached session results', () => {
  it('are lost with the snapshot only if the state machine is persistent', () => {
    for (const application of [null, {}]) {
      const { disk } = diskWith(block(1, 5), snapshot(5));
      disk.application = application;
      disk.damage(new Rng(1, 'damage'), 'l');
      expect(disk.hasLostAnswers).toBe(false);
      disk.damage(new Rng(1, 'damage'), 's');
      expect(disk.hasLostAnswers).toBe(application !== null);
    }
  });

  it.each([null, {}])('follow the same rule if the snapshot is corrupted while the node runs: %o', (application) => {
    const entries = block(1, 5);
    const chunk = { type: 'set', key: 'd', value: Buffer.from('chunk') };
    const { disk } = diskWith(entries, chunk);
    disk.application = application;
    disk.rot(entries.key, new Rng(1, 'damage'));
    expect(disk.hasLostAnswers).toBe(false);
    disk.rot(chunk.key, new Rng(1, 'damage'));
    expect(disk.hasLostAnswers).toBe(application !== null);
  });
});

function diskWith(...ops: DiskOp[]): { disk: Disk; complaints: string[] } {
  const complaints: string[] = [];
  const complain = (message: string): void => void complaints.push(message);
  const ignore = (): void => undefined;
  const watcher: LogWatcher = {
    removed: ignore,
    appended: ignore,
    snapshot: ignore,
    snapshotLost: ignore,
    gap: complain,
    leftover: complain,
  };
  const disk = new Disk(watcher);
  disk.synced(disk.issue(ops));
  return { disk, complaints };
}

/** Empty entries of term 1, as the engine lays them out in a record. */
function block(first: number, last: number): DiskOp {
  const headerBytes = 44;
  const entryBytes = 6;
  const count = last - first + 1;
  const value = Buffer.alloc(headerBytes + count * entryBytes);
  value.writeBigUInt64LE(BigInt(first), 8);
  value.writeBigUInt64LE(1n, 16);
  value.writeUInt32LE(count, 40);
  return { type: 'set', key: `l${bigEndian(first)}`, value };
}

function snapshot(index: number): DiskOp {
  const metadata = { index, term: 1, size: 0, checksum: 0, configurationIndex: 1 };
  const text = JSON.stringify({ metadata, key: { origin: 'own', index, term: 1 } });
  return { type: 'set', key: 's', value: Buffer.concat([Buffer.alloc(4), Buffer.from(text)]) };
}

function bigEndian(index: number): string {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(index));
  return bytes.toString('latin1');
}
