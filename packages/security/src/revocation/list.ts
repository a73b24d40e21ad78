import { constants, verify, type X509Certificate } from 'node:crypto';
import { boundsOf, childrenOf, type Der, Tag } from './der.js';

/** The digest of each signature algorithm, by its encoded OID. EdDSA has none. */
const digests = new Map<string, string | null>([
  // RSA
  ['2a864886f70d010105', 'sha1'],
  ['2a864886f70d01010e', 'sha224'],
  ['2a864886f70d01010b', 'sha256'],
  ['2a864886f70d01010c', 'sha384'],
  ['2a864886f70d01010d', 'sha512'],
  // ECDSA
  ['2a8648ce3d0401', 'sha1'],
  ['2a8648ce3d040301', 'sha224'],
  ['2a8648ce3d040302', 'sha256'],
  ['2a8648ce3d040303', 'sha384'],
  ['2a8648ce3d040304', 'sha512'],
  // Ed25519 and Ed448
  ['2b6570', null],
  ['2b6571', null],
  // The digests themselves, which RSA-PSS names in its parameters.
  ['608648016503040201', 'sha256'],
  ['608648016503040202', 'sha384'],
  ['608648016503040203', 'sha512'],
]);

const rsaPss = '2a864886f70d01010a';
const deltaIndicator = '551d1b';
const distributionPoint = '551d1c';
/** The flag `indirectCRL` of a distribution point. */
const indirectTag = 0x84;
const maxCheckedSigners = 1_000;

const hexOf = (element: Der | undefined): string => element?.content.toString('hex') ?? '';
const isTime = (element: Der | undefined): boolean =>
  element?.tag === Tag.utcTime || element?.tag === Tag.generalizedTime;

/** Some issuers pad a serial number with zeros. */
function serialKey(data: Buffer, start: number, end: number): string {
  let first = start;
  while (first < end && data[first] === 0) first++;
  return data.toString('latin1', first, end);
}

/** The serial number as DER has it. Some old issuers make negative ones, which are in two's complement there. */
function serialOf({ serialNumber }: X509Certificate): Buffer {
  if (!serialNumber.startsWith('-')) return Buffer.from(serialNumber, 'hex');
  const magnitude = BigInt(`0x${serialNumber.slice(1)}`);
  const bits = 8 * Math.ceil(((magnitude - 1n).toString(2).length + 1) / 8);
  return Buffer.from(BigInt.asUintN(bits, -magnitude).toString(16), 'hex');
}

function serialsIn(entries: Buffer): Set<string> {
  const serials = new Set<string>();
  for (let at = 0; at < entries.length; ) {
    const entry = boundsOf(entries, at);
    const { start, end } = boundsOf(entries, entry.start, entry.end);
    if (entries[at] !== Tag.sequence || entries[entry.start] !== Tag.integer) throw new Error('it is corrupt');
    serials.add(serialKey(entries, start, end));
    at = entry.end;
  }
  return serials;
}

/** RFC 4055 §3.1: the default is SHA-1. */
function pssDigestOf(parameters: Der | undefined): string | null | undefined {
  const named = childrenOf(parameters).find(({ tag }) => tag === Tag.explicit0);
  return named === undefined ? 'sha1' : digests.get(hexOf(childrenOf(childrenOf(named)[0])[0]));
}

function schemeOf(algorithm: Der | undefined): { digest: string | null; isPss: boolean } {
  const [id, parameters] = childrenOf(algorithm);
  const isPss = hexOf(id) === rsaPss;
  const digest = isPss ? pssDigestOf(parameters) : digests.get(hexOf(id));
  if (digest === undefined) throw new Error('its signature is not RSA, ECDSA or EdDSA with SHA-1 or SHA-2');
  return { digest, isPss };
}

/** An entry of a delta list can mean "valid again", and one of an indirect list can belong to another authority. */
function checkIsComplete(extensions: Der | undefined): void {
  for (const extension of childrenOf(childrenOf(extensions)[0])) {
    const parts = childrenOf(extension);
    const id = hexOf(parts[0]);
    if (id === deltaIndicator) throw new Error('it is a delta list, which holds only changes');
    if (id !== distributionPoint) continue;
    const flags = childrenOf(childrenOf(parts.at(-1))[0]);
    if (flags.some(({ tag }) => tag === indirectTag)) throw new Error('it is an indirect list, for other authorities');
  }
}

/**
 * A certificate revocation list (RFC 5280 §5). Its dates are ignored, so that a late update locks nobody out. So is the name of its
 * issuer: authorities can share a name, and tools rewrite it. Only the signature says whose list it is.
 */
export class RevocationList {
  /** The encoded entries. */
  readonly entries: Buffer;
  readonly #serials: ReadonlySet<string>;
  readonly #signed: Buffer;
  readonly #signature: Buffer;
  readonly #scheme: ReturnType<typeof schemeOf>;
  /** By fingerprint. Each check hashes the whole list. */
  readonly #checkedSigners = new Map<string, boolean>();

  /** Throws unless `list` is a complete list. */
  constructor(list: Der) {
    const [signed, algorithm, signature] = childrenOf(list);
    const fields = childrenOf(signed);
    const [, , issued, ...rest] = fields.slice(fields[0]?.tag === Tag.integer ? 1 : 0);
    if (signed === undefined || signature?.tag !== Tag.bitString || !isTime(issued)) {
      throw new Error('it holds something else, such as a certificate or a key');
    }
    checkIsComplete(rest.find(({ tag }) => tag === Tag.explicit0));
    this.entries = rest.find(({ tag }) => tag === Tag.sequence)?.content ?? Buffer.alloc(0);
    this.#serials = serialsIn(this.entries);
    this.#signed = signed.bytes;
    // The first byte of a bit string counts its unused bits.
    this.#signature = signature.content.subarray(1);
    this.#scheme = schemeOf(algorithm);
  }

  get size(): number {
    return this.#serials.size;
  }

  /** Whether `issuer`, which has signed `certificate`, has revoked it in this list. */
  revokes(certificate: X509Certificate, issuer: X509Certificate): boolean {
    const serial = serialOf(certificate);
    return this.#serials.has(serialKey(serial, 0, serial.length)) && this.isSignedBy(issuer);
  }

  isSignedBy(authority: X509Certificate): boolean {
    const { fingerprint256 } = authority;
    const isSigner = this.#checkedSigners.get(fingerprint256) ?? this.#verify(authority);
    if (this.#checkedSigners.size >= maxCheckedSigners) this.#checkedSigners.clear();
    this.#checkedSigners.set(fingerprint256, isSigner);
    return isSigner;
  }

  #verify(authority: X509Certificate): boolean {
    const { digest, isPss } = this.#scheme;
    try {
      const key = { key: authority.publicKey, ...(isPss && { padding: constants.RSA_PKCS1_PSS_PADDING }) };
      return verify(digest, this.#signed, key, this.#signature);
    } catch {
      // The key is of another type than the signature.
      return false;
    }
  }
}
