/** A binary frame: the byte 0, the length of its text (u32, little-endian), that JSON array of messages, and their commands. */
const textAt = 5;

export const isBinaryFrame = (bytes: Uint8Array): boolean => bytes[0] === 0;

/** The frame has memory of its own, so a `MessagePort` copies nothing else. */
export function encodeBinaryFrame(text: string, commands: readonly Uint8Array[]): Buffer {
  const textBytes = Buffer.byteLength(text);
  let at = textAt + textBytes;
  const frame = Buffer.allocUnsafeSlow(commands.reduce((sum, { length }) => sum + length, at));
  frame[0] = 0;
  frame.writeUInt32LE(textBytes, 1);
  frame.write(text, textAt);
  for (const command of commands) {
    frame.set(command, at);
    at += command.length;
  }
  return frame;
}

/** Throws if the frame is shorter than its header says. */
export function decodeBinaryFrame(bytes: Uint8Array): { readonly text: string; readonly commands: Buffer } {
  const frame = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const end = textAt + frame.readUInt32LE(1);
  if (!isBinaryFrame(frame) || end > frame.length) throw new RangeError('the frame has no valid header');
  return { text: frame.toString('utf8', textAt, end), commands: frame.subarray(end) };
}
