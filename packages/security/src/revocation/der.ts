// node-forge has no revocation lists, and its ASN.1 parser builds a whole tree, which stalls a node for a long list.

export const Tag = {
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  objectId: 0x06,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  /** `[0]`, around other elements. */
  explicit0: 0xa0,
} as const;

/** One element of DER. */
export interface Der {
  readonly tag: number;
  /** With the tag and the length. */
  readonly bytes: Buffer;
  readonly content: Buffer;
}

/** Where the content of the element at `at` starts and ends. Throws unless the element ends by `limit`. */
export function boundsOf(data: Buffer, at: number, limit: number = data.length): { start: number; end: number } {
  const first = data[at + 1] ?? 0;
  const lengthBytes = first < 0x80 ? 0 : first - 0x80;
  const start = at + 2 + lengthBytes;
  if (first === 0x80 || lengthBytes > 4) throw new Error('it is corrupt');
  if (start > limit) throw new Error('it is cut off');
  const end = start + (first < 0x80 ? first : data.readUIntBE(at + 2, lengthBytes));
  if (end > limit) throw new Error('it is cut off');
  return { start, end };
}

export function elementAt(data: Buffer, at: number): Der {
  const { start, end } = boundsOf(data, at);
  return { tag: data.readUInt8(at), bytes: data.subarray(at, end), content: data.subarray(start, end) };
}

/** Only the entries of a list are many, and those are read with `boundsOf`. */
const maxChildren = 64;

/** The elements directly inside `parent`; none without a parent. */
export function childrenOf(parent: Der | undefined): Der[] {
  const children: Der[] = [];
  for (let at = 0; parent !== undefined && at < parent.content.length;) {
    if (children.length === maxChildren) throw new Error('it is corrupt');
    const child = elementAt(parent.content, at);
    children.push(child);
    at += child.bytes.length;
  }
  return children;
}

/** The shortest big-endian form of a number that is not negative. */
export function bytesOf(value: number): Buffer {
  const hex = value.toString(16);
  return Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, 'hex');
}

export function encode(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const length = bytesOf(content.length);
  const head = content.length < 0x80 ? Buffer.of(tag) : Buffer.of(tag, 0x80 + length.length);
  return Buffer.concat([head, length, content]);
}

/** The serial number and the subject of a certificate, as it encodes them. */
export function fieldsOfCertificate(raw: Buffer): { serial: Der; subject: Der } {
  const fields = childrenOf(childrenOf(elementAt(raw, 0))[0]);
  const [serial, , , , subject] = fields.slice(fields[0]?.tag === Tag.explicit0 ? 1 : 0);
  if (serial === undefined || subject === undefined) throw new Error('the certificate is corrupt');
  return { serial, subject };
}
