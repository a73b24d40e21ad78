/** The layout is that of `backup-format.ts` in `@raft/core`: 8 bytes of magic, then frames with headers of 8 bytes. */
const headerBytes = 8;

/**
 * Passes a backup on, and fails if it is none or ends before its last frame: a proxy may end a broken response as if it
 * were complete. Checksums are left to the restore. The console bundles this file, so it uses nothing of Node.
 */
export function wholeBackup(): TransformStream<Uint8Array, Uint8Array> {
  const header = new Uint8Array(headerBytes);
  let filled = 0;
  /** The bytes of the current frame's data that are still to come. */
  let dataLeft = 0;
  let state: 'magic' | 'frames' | 'done' = 'magic';
  const readHeader = (): void => {
    if (state === 'frames') {
      dataLeft = new DataView(header.buffer).getUint32(0, true);
      if (dataLeft === 0) state = 'done';
      return;
    }
    const magic = new TextDecoder().decode(header);
    if (!magic.startsWith('RAFTBAK')) throw new Error('the response is not a backup; check the URL, and any proxy');
    // The end of a later format is not known here.
    state = magic === 'RAFTBAK1' ? 'frames' : 'done';
  };
  return new TransformStream({
    transform(chunk, controller) {
      for (let at = 0; state !== 'done' && at < chunk.length;) {
        const skipped = Math.min(dataLeft, chunk.length - at);
        dataLeft -= skipped;
        at += skipped;
        if (at === chunk.length) break;
        header[filled] = chunk[at++]!;
        filled = (filled + 1) % headerBytes;
        if (filled === 0) readHeader();
      }
      controller.enqueue(chunk);
    },
    flush() {
      if (state !== 'done') throw new Error('the backup was cut off; take it again');
    },
  });
}
