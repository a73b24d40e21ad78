import { createSocket } from 'node:dgram';
import { connect, isIPv6 } from 'node:net';
import {
  type Answer,
  type DecodedPacket,
  decode,
  encode,
  type Packet,
  type Question,
  RECURSION_DESIRED,
  type RecordType,
  streamDecode,
  streamEncode,
  TRUNCATED_RESPONSE,
} from 'dns-packet';

/** Where a DNS server listens. */
export interface DnsServer {
  readonly address: string;
  readonly port: number;
}

/** `1.2.3.4`, `1.2.3.4:5353`, `::1` or `[::1]:5353`. */
export function parseServer(text: string): DnsServer {
  const [, bracketed, port] = /^\[([^\]]+)\](?::(\d+))?$/.exec(text) ?? [];
  if (bracketed !== undefined) return { address: bracketed, port: Number(port ?? 53) };
  if (isIPv6(text)) return { address: text, port: 53 };
  const [address = '', given = '53'] = text.split(':');
  return { address, port: Number(given) };
}

export interface Records {
  /** The records of the requested type. */
  readonly found: readonly Answer[];
  /** Additional records: the addresses of `found`, or, if nothing was found, the SOA record with the negative TTL. */
  readonly others: readonly Answer[];
  /** False for NXDOMAIN. */
  readonly exists: boolean;
}

/** The library sets `rcode`, but its types omit it. */
const rcodeOf = (packet: DecodedPacket): string => (packet as DecodedPacket & { readonly rcode: string }).rcode;

/** A server has responded with an error. */
class ResponseError extends Error {}

/** The largest response that needs no fragments, which many networks drop (RFC 9715). */
const udpBytes = 1_232;

/** Without EDNS (RFC 6891), Consul returns three records and does not mark the response as truncated. */
const edns: Answer = {
  type: 'OPT',
  name: '.',
  udpPayloadSize: udpBytes,
  extendedRcode: 0,
  ednsVersion: 0,
  flags: 0,
  flag_do: false,
  options: [],
};

/** The longest timeout per server, before the next one is tried. */
const longestAttemptMs = 2_000;
/** How long a server that did not respond is passed over. Otherwise every search domain would wait for it again. */
const avoidMs = 30_000;
/** Retransmission interval of a UDP query. */
const repeatMs = 500;
/** How long a UDP response that may be complete waits for the one over TCP, which a firewall may drop. */
const confirmMs = 1_000;

/**
 * Queries DNS servers in turn over UDP, and over TCP if the response may be truncated. Ignores every packet that does not
 * match the query.
 */
export class Resolver {
  readonly #servers: readonly DnsServer[];
  readonly #attemptMs: number;
  readonly #avoidedUntil = new Map<DnsServer, number>();

  /** Silent servers use up at most half of `timeoutMs`, the time for a whole look-up. */
  constructor(servers: readonly DnsServer[], timeoutMs: number) {
    this.#servers = servers;
    this.#attemptMs = Math.min(longestAttemptMs, Math.ceil(timeoutMs / 2 / Math.max(1, servers.length - 1)));
  }

  /** The records of the first name that has any. If none has, rejects if a server failed for one of them. */
  async search(names: readonly string[], type: RecordType, signal: AbortSignal, lastMs: number): Promise<Records> {
    let empty: Records = { found: [], others: [], exists: false };
    let failure: ResponseError | undefined;
    for (const name of names) {
      try {
        const records = await this.resolve(name, type, signal, lastMs);
        if (records.found.some((answer) => answer.type === type)) return records;
        empty = { found: [], others: [...empty.others, ...records.others], exists: empty.exists || records.exists };
      } catch (error) {
        if (!(error instanceof ResponseError)) throw error;
        failure ??= error;
      }
    }
    if (failure !== undefined) throw failure;
    return empty;
  }

  /** Finds nothing if the name does not exist. `lastMs` is the timeout of the last server. */
  async resolve(name: string, type: RecordType, signal: AbortSignal, lastMs = 0): Promise<Records> {
    let failure: unknown = new Error('no DNS server is configured: set the servers option');
    const avoided = this.#servers.filter((server) => performance.now() < (this.#avoidedUntil.get(server) ?? 0));
    const servers = [...this.#servers.filter((server) => !avoided.includes(server)), ...avoided];
    for (const server of servers) {
      signal.throwIfAborted();
      const hasResponse = failure instanceof ResponseError;
      if (hasResponse && avoided.includes(server)) break;
      const limitMs = server === servers.at(-1) && !hasResponse ? Math.max(lastMs, longestAttemptMs) : this.#attemptMs;
      // Not `AbortSignal.timeout`: its error would not name the server.
      const late = new AbortController();
      const silence = `the DNS server ${server.address}:${server.port} did not respond within ${limitMs} ms`;
      const timer = setTimeout(() => late.abort(new Error(silence)), limitMs);
      try {
        return await this.#ask(server, name, type, AbortSignal.any([signal, late.signal]));
      } catch (error) {
        if (late.signal.aborted) this.#avoidedUntil.set(server, performance.now() + avoidMs);
        // After an error response the search goes on to the next domain, so another server's silence must not replace it.
        if (!hasResponse) failure = error;
      } finally {
        clearTimeout(timer);
      }
    }
    throw failure;
  }

  async #ask(server: DnsServer, name: string, type: RecordType, signal: AbortSignal): Promise<Records> {
    let response = await query(server, { type, name }, [edns], signal);
    this.#avoidedUntil.delete(server);
    if (['FORMERR', 'NOTIMP'].includes(rcodeOf(response))) response = await query(server, { type, name }, [], signal);
    const rcode = rcodeOf(response);
    if (rcode !== 'NOERROR' && rcode !== 'NXDOMAIN') {
      throw new ResponseError(`the DNS server ${server.address}:${server.port} returned ${rcode} for ${type} ${name}`);
    }
    const { answers = [], additionals = [], authorities = [] } = response;
    return { found: answers, others: answers.length > 0 ? additionals : authorities, exists: rcode === 'NOERROR' };
  }
}

async function query(
  server: DnsServer,
  question: Question,
  additionals: Answer[],
  signal: AbortSignal,
): Promise<DecodedPacket> {
  const id = Math.floor(Math.random() * 65_536);
  const packet: Packet = { type: 'query', id, flags: RECURSION_DESIRED, questions: [question], additionals };
  const isAnswer = (response: DecodedPacket): boolean => {
    if (response.id !== id || response.type !== 'response') return false;
    const [asked] = response.questions ?? [];
    // A server that cannot parse a query does not repeat it.
    return asked === undefined
      ? rcodeOf(response) === 'FORMERR'
      : asked.name.toLowerCase() === question.name.toLowerCase();
  };
  const overUdp = await askUdp(server, encode(packet), isAnswer, signal);
  if (overUdp.flag_tc) return askTcp(server, streamEncode(packet), isAnswer, signal);
  if (overUdp.byteLength <= udpBytes / 2) return overUdp;
  // By default, Consul leaves out the records that do not fit, and does not mark the response as truncated.
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), confirmMs);
  return askTcp(server, streamEncode(packet), isAnswer, AbortSignal.any([signal, late.signal]))
    .catch(() => overUdp)
    .finally(() => clearTimeout(timer));
}

type UdpResponse = DecodedPacket & { readonly byteLength: number };

/** A truncated response may end within a record, so only its question is read. */
function decodeUdp(bytes: Buffer): UdpResponse {
  const isTruncated = (bytes.readUInt16BE(2) & TRUNCATED_RESPONSE) !== 0;
  // Bytes 6 to 11 count the records.
  return Object.assign(decode(isTruncated ? bytes.fill(0, 6, 12) : bytes), { byteLength: bytes.length });
}

type Check = (packet: DecodedPacket) => boolean;

/** Resolves with the result of `begin`, or rejects when the signal aborts. Then `end` releases the socket. */
function exchange<T>(
  signal: AbortSignal,
  begin: (resolve: (packet: T) => void, reject: (error: unknown) => void) => () => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => finish(() => reject(signal.reason));
    const finish = (settle: () => void): void => {
      signal.removeEventListener('abort', abort);
      end();
      settle();
    };
    const end = begin(
      (packet) => finish(() => resolve(packet)),
      (error) => finish(() => reject(error)),
    );
    signal.addEventListener('abort', abort, { once: true });
  });
}

function read<T extends DecodedPacket>(bytes: Buffer, parse: (bytes: Buffer) => T | null, isAnswer: Check): T | null {
  try {
    const packet = parse(bytes);
    return packet !== null && isAnswer(packet) ? packet : null;
  } catch {
    // Input is untrusted: ignore a malformed packet.
    return null;
  }
}

function askUdp(
  { address, port }: DnsServer,
  question: Buffer,
  isAnswer: Check,
  signal: AbortSignal,
): Promise<UdpResponse> {
  return exchange(signal, (resolve, reject) => {
    const socket = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
    socket.on('error', reject);
    socket.on('message', (bytes) => {
      const packet = read(bytes, decodeUdp, isAnswer);
      if (packet !== null) resolve(packet);
    });
    let repeating: NodeJS.Timeout | undefined;
    // Use the event, because a `connect` callback is also called on failure.
    socket.once('connect', () => {
      socket.send(question);
      repeating = setInterval(() => socket.send(question), repeatMs);
    });
    socket.connect(port, address);
    return () => {
      clearInterval(repeating);
      socket.close();
    };
  });
}

function askTcp(
  { address, port }: DnsServer,
  question: Buffer,
  isAnswer: Check,
  signal: AbortSignal,
): Promise<DecodedPacket> {
  return exchange(signal, (resolve, reject) => {
    const socket = connect({ host: address, port }, () => socket.write(question));
    let bytes = Buffer.alloc(0);
    socket.on('error', reject);
    socket.on('end', () =>
      reject(new Error(`the DNS server ${address}:${port} closed the connection without a response`)),
    );
    socket.on('data', (chunk: Buffer) => {
      bytes = Buffer.concat([bytes, chunk]);
      // Returns null for a partial packet, although the types do not say so.
      const packet = read(bytes, streamDecode as typeof decode, isAnswer);
      if (packet !== null) resolve(packet);
    });
    return () => socket.destroy();
  });
}
