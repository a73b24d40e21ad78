/** One query to one DNS server, over UDP and TCP. Every packet that does not match the query is ignored. */
import { createSocket } from 'node:dgram';
import { connect, isIPv6 } from 'node:net';
import { pause } from '@raft/base/helpers';
import {
  type Answer,
  type DecodedPacket,
  decode,
  encode,
  type Packet,
  type Question,
  RECURSION_DESIRED,
  streamDecode,
  streamEncode,
  TRUNCATED_RESPONSE,
} from 'dns-packet';

/** Where a DNS server listens. */
export interface DnsServer {
  readonly address: string;
  readonly port: number;
}

/** The library sets `rcode`, but its types omit it. */
export const rcodeOf = (packet: DecodedPacket): string => (packet as DecodedPacket & { readonly rcode: string }).rcode;

/** The largest response over UDP. More than the usual 1,232 bytes (RFC 9715), because some firewalls pass only UDP to port 53. */
const udpBytes = 4_096;
/** Retransmission interval of a UDP query. */
const repeatMs = 500;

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

export interface QueryOptions {
  readonly dialect: 'edns' | 'plain';
  /** How long UDP is tried alone, and how long a datagram that may be complete waits for TCP. */
  readonly patienceMs: number;
  /**
   * Whether the response may need fragments, which some networks drop. Only then is TCP tried for a late datagram,
   * because a connection for each node can overwhelm a slow server.
   */
  readonly mayBeLarge: boolean;
  readonly signal: AbortSignal;
}

/**
 * Asks over UDP, and also over TCP if the datagram may lack records, or may be large and is late.
 * Records that arrive over TCP win, because only they are certain to be complete.
 */
export async function query(server: DnsServer, question: Question, options: QueryOptions): Promise<DecodedPacket> {
  const id = Math.floor(Math.random() * 65_536);
  const additionals = options.dialect === 'edns' ? [edns] : [];
  const packet: Packet = { type: 'query', id, flags: RECURSION_DESIRED, questions: [question], additionals };
  const isAnswer = (response: DecodedPacket): boolean => {
    if (response.id !== id || response.type !== 'response') return false;
    const [asked] = response.questions ?? [];
    // A server that cannot parse a query does not repeat it.
    return asked === undefined
      ? rcodeOf(response) === 'FORMERR'
      : asked.name.toLowerCase() === question.name.toLowerCase();
  };
  const answered = new AbortController();
  const signal = AbortSignal.any([options.signal, answered.signal]);
  const patience = (): Promise<void> => pause(options.patienceMs, signal);
  const overUdp = askUdp(server, encode(packet), isAnswer, signal);
  const overTcp = (): Promise<DecodedPacket> => askTcp(server, streamEncode(packet), isAnswer, signal);
  const recordsOverTcp = async (): Promise<DecodedPacket> => {
    const response = await overTcp();
    if (!response.flag_tc && response.answers?.some(({ type }) => type === question.type)) return response;
    throw new Error('the response over TCP lacks records');
  };
  const earlier: Promise<DecodedPacket>[] = [];
  const whenLate = async (): Promise<DecodedPacket> => {
    await patience();
    const attempt = recordsOverTcp();
    earlier.push(attempt);
    return attempt.catch(() => overUdp);
  };
  try {
    const first = await (options.mayBeLarge ? Promise.race([overUdp, whenLate()]) : overUdp);
    if (!isDatagram(first) || !mayLackRecords(first)) return first;
    if (!first.flag_tc) return await Promise.race([recordsOverTcp().catch(() => first), patience().then(() => first)]);
    // An earlier connection may date from an outage, or be the only one that the server allows.
    return await Promise.any([overTcp(), ...earlier]).catch((cause: unknown) => {
      const where = `${server.address}:${server.port}`;
      const problem = `the response to ${question.type} ${question.name} is too large for UDP, and the DNS server ${where} did not send it over TCP`;
      throw new Error(`${problem}: allow TCP to that port`, { cause });
    });
  } finally {
    answered.abort();
  }
}

/**
 * By default, Consul leaves out the records that do not fit, and does not mark the response as truncated.
 * With an SRV record it drops the metadata of all nodes, so the size of such a response says nothing.
 */
function mayLackRecords({ flag_tc, answers = [], byteLength }: UdpResponse): boolean {
  return flag_tc || answers.some(({ type }) => type === 'SRV') || byteLength > udpBytes / 2;
}

type UdpResponse = DecodedPacket & { readonly byteLength: number };
const isDatagram = (response: DecodedPacket): response is UdpResponse => 'byteLength' in response;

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
    signal.throwIfAborted();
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
