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
const crlNumber = '551d14';
const deltaIndicator = '551d1b';
const distributionPoint = '551d1c';
/** The flag `indirectCRL` of a distribution point. */
const indirectTag = 0x84;
/** The field `saltLength` of the parameters of RSA-PSS. */
const saltTag = 0xa2;
const maxCheckedSigners = 1_000;

const hexOf = (element: Der | undefined): string => element?.content.toString('hex') ?? '';
const integerIn = (parent: Der | undefined): bigint => BigInt(`0x0${hexOf(childrenOf(parent)[0])}`);
const isTime = (element: Der | undefined): element is Der =>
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
  for (let at = 0; at < entries.length;) {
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

/** RFC 4055 §3.1: the default is 20 bytes. */
function pssSaltOf(parameters: Der | undefined): number {
  const named = childrenOf(parameters).find(({ tag }) => tag === saltTag);
  return named === undefined ? 20 : Number(integerIn(named));
}

/** Only RSA-PSS has a `saltLength`. */
function schemeOf(algorithm: Der | undefined): { digest: string | null; saltLength: number | undefined } {
  const [id, parameters] = childrenOf(algorithm);
  const isPss = hexOf(id) === rsaPss;
  const digest = isPss ? pssDigestOf(parameters) : digests.get(hexOf(id));
  if (digest === undefined) throw new Error('its signature is not RSA, ECDSA or EdDSA with SHA-1 or SHA-2');
  return { digest, saltLength: isPss ? pssSaltOf(parameters) : undefined };
}

/** As YYYYMMDDHHMMSSZ. RFC 5280 §5.1.2.4: a year of two digits is from 1950 to 2049. */
function sortableTime({ tag, content }: Der): string {
  const text = content.toString('latin1');
  return tag === Tag.generalizedTime ? text : `${text < '50' ? '20' : '19'}${text}`;
}

/** RFC 5280 §5.2.3; 0 if the list has no number. */
function numberOf(extensions: Der | undefined): bigint {
  const all = childrenOf(childrenOf(extensions)[0]).map(childrenOf);
  return integerIn(all.find(([id]) => hexOf(id) === crlNumber)?.at(-1));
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
 * A certificate revocation list (RFC 5280 §5). It never expires, so that a late update locks nobody out. The name of its
 * issuer is ignored: authorities can share a name, and tools rewrite it. Only the signature says whose list it is.
 */
export class RevocationList {
  /** The encoded entries. */
  readonly entries: Buffer;
  readonly #serials: ReadonlySet<string>;
  readonly #issuedAt: string;
  readonly #number: bigint;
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
    const extensions = rest.find(({ tag }) => tag === Tag.explicit0);
    checkIsComplete(extensions);
    this.#issuedAt = sortableTime(issued);
    this.#number = numberOf(extensions);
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

  /** The numbers decide only within a second, because each tool counts in its own way. */
  isOlderThan(other: RevocationList): boolean {
    return this.#issuedAt === other.#issuedAt ? this.#number < other.#number : this.#issuedAt < other.#issuedAt;
  }

  isSignedBy(authority: X509Certificate): boolean {
    const { fingerprint256 } = authority;
    const isSigner = this.#checkedSigners.get(fingerprint256) ?? this.#verify(authority);
    if (this.#checkedSigners.size >= maxCheckedSigners) this.#checkedSigners.clear();
    this.#checkedSigners.set(fingerprint256, isSigner);
    return isSigner;
  }

  #verify(authority: X509Certificate): boolean {
    const { digest, saltLength } = this.#scheme;
    try {
      const { publicKey } = authority;
      // OpenSSL detects the length of the salt, except for a key that prescribes a minimum.
      const detectsSalt = publicKey.asymmetricKeyDetails?.saltLength === undefined;
      const pss = {
        padding: constants.RSA_PKCS1_PSS_PADDING,
        saltLength: detectsSalt ? constants.RSA_PSS_SALTLEN_AUTO : saltLength,
      };
      const key = { key: publicKey, ...(saltLength !== undefined && pss) };
      return verify(digest, this.#signed, key, this.#signature);
    } catch {
      // The key is of another type than the signature.
      return false;
    }
  }
}
