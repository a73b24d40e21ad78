/** The guest's program. Its arguments name the subjects. */
import assert from 'node:assert/strict';
import { constants, openSync, writeSync } from 'node:fs';
import { blockBytes, reportAt, tool } from './disk.mjs';
import { loadSubject } from './subject.mjs';

const disk = '/run/disk';
// O_DIRECT needs aligned memory.
const block = Buffer.from(new (Object(globalThis).WebAssembly.Memory)({ initial: 1 }).buffer, 0, blockBytes);

for (const name of process.argv.slice(2)) {
  const device = `/dev/subject-${name}`;
  // A periodic commit of the journal would hide a missing sync, and so would ext4's own sync of a renamed file.
  tool('/bin/busybox', 'mount', '-t', 'ext4', '-o', 'commit=3600,noauto_da_alloc', device, disk);
  const descriptor = openSync(device, constants.O_WRONLY | constants.O_DIRECT);
  const state = {};
  const subject = await loadSubject(name);
  await subject.record(disk, (changes) => {
    if (changes.step !== undefined) process.stdout.write(`${name}, ${changes.step}\n`);
    assert.ok(
      block.fill(' ').write(JSON.stringify(Object.assign(state, changes))) < blockBytes,
      'the state is too large',
    );
    writeSync(descriptor, block, 0, blockBytes, reportAt);
  });
  tool('/bin/busybox', 'umount', disk);
}
