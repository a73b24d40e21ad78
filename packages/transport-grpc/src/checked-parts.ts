import protobuf from 'protobufjs/minimal.js';

/** The tags of `Frame.envelopes`, `Envelope.append_request` and `AppendRequest.blocks` in raft.proto. */
const tags = { envelope: (3 << 3) | 2, appendRequest: (3 << 3) | 2, block: (6 << 3) | 2 };

/**
 * The parts of an element's frames that its checksum covers: all, except the entry blocks of an `AppendRequest` that has
 * the element to itself. Each block has a checksum of its own, and a second one would slow down large commands.
 */
export function checkedParts(frames: Buffer): Buffer[] {
  const reader = protobuf.Reader.create(frames);
  const restIs = (tag: number): boolean => reader.uint32() === tag && reader.uint32() === reader.len - reader.pos;
  try {
    if (!restIs(tags.envelope) || !restIs(tags.appendRequest)) return [frames];
    const parts: Buffer[] = [];
    let from = 0;
    while (reader.pos < reader.len) {
      const tag = reader.uint32();
      if (tag === tags.block) {
        const length = reader.uint32();
        parts.push(frames.subarray(from, reader.pos));
        from = reader.skip(length).pos;
      } else reader.skipType(tag & 7);
    }
    return from === frames.length ? parts : [...parts, frames.subarray(from)];
  } catch {
    // The bytes are not verified yet, so they may be anything.
    return [frames];
  }
}
