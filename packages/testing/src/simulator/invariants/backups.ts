import { crc32 } from 'node:zlib';
import type { SnapshotRecord } from '../disk/records.js';
import type { Backup, Host } from '../model.js';

const magicBytes = 8;
const frameHeaderBytes = 8;

/** A backup is the snapshot that its header names, and holds every entry that was `committed` when it began. */
export function checkBackup({ id, world }: Host, bytes: Buffer, committed: number): Backup | null {
  const [header, ...chunks] = framesOf(bytes);
  const { snapshot } = JSON.parse(String(header)) as { snapshot: SnapshotRecord };
  const state = Buffer.concat(chunks);
  world.trace.line(id, () => `has made a backup at ${snapshot.index}`);
  world.ledger.snapshot(id, snapshot);
  if (snapshot.index < committed) {
    const what = `the backup of ${id} ends at ${snapshot.index}; entry ${committed} was committed before it began`;
    world.violate('backups are current', what);
  }
  if (state.length !== snapshot.size || crc32(state) !== snapshot.checksum) {
    world.violate('backups are complete', `the backup of ${id} is not the snapshot at ${snapshot.index} that it names`);
  }
  return world.violation === null ? { bytes, index: snapshot.index } : null;
}

/** Once no backup is being read, the snapshots that were kept for one are removed. */
export function checkReleased({ id, run, disk, world }: Host): void {
  for (const key of disk.live.range('d', 'e', Number.POSITIVE_INFINITY, false)) {
    // A copy of a checkpointed state is kept for a minute after its last use.
    if (key.charCodeAt(1) === 2) continue;
    const index = Number(Buffer.from(key, 'latin1').readBigUInt64BE(2));
    if (index === disk.liveLog.snapshot?.index || !run!.exported.has(index)) continue;
    world.violate('snapshots are released', `${id} still stores the snapshot at ${index}, which a backup has read`);
  }
}

/** Read with the simulator's own code, not the engine's. */
function framesOf(bytes: Buffer): Buffer[] {
  const frames: Buffer[] = [];
  for (let at = magicBytes; at + frameHeaderBytes <= bytes.length;) {
    const end = at + frameHeaderBytes + bytes.readUInt32LE(at);
    frames.push(bytes.subarray(at + frameHeaderBytes, end));
    at = end;
  }
  return frames;
}
