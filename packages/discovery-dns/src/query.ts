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

/** The largest response that needs no fragments, which many networks drop (RFC 9715). */
const udpBytes = 1_232;
/** The largest response over UDP where TCP fails, as behind a firewall that passes only UDP to port 53. */
const fragmentedBytes = 4_096;
/** How long TCP is tried alone. It goes first, because only its response is certain to be complete. */
const tcpHeadStartMs = 250;
/** Retransmission interval of a UDP query. */
const repeatMs = 500;

/** Without EDNS (RFC 6891), Consul returns three records and does not mark the response as truncated. */
function edns(udpPayloadSize: number): Answer {
  return {
    type: 'OPT',
    name: '.',
    udpPayloadSize,
    extendedRcode: 0,
    ednsVersion: 0,
    flags: 0,
    flag_do: false,
    options: [],
  };
}

/** Asks for a small datagram. If that may be truncated, asks again over TCP, and then for a large datagram. */
export async function query(
  server: DnsServer,
  question: Question,
  dialect: 'edns' | 'plain',
  signal: AbortSignal,
): Promise<DecodedPacket> {
  const id = Math.floor(Math.random() * 65_536);
  const packetFor = (bytes: number): Packet => {
    const additionals = dialect === 'edns' ? [edns(bytes)] : [];
    return { type: 'query', id, flags: RECURSION_DESIRED, questions: [question], additionals };
  };
  const isAnswer = (response: DecodedPacket): boolean => {
    if (response.id !== id || response.type !== 'response') return false;
    const [asked] = response.questions ?? [];
    // A server that cannot parse a query does not repeat it.
    return asked === undefined
      ? rcodeOf(response) === 'FORMERR'
      : asked.name.toLowerCase() === question.name.toLowerCase();
  };
  const small = await askUdp(server, encode(packetFor(udpBytes)), isAnswer, signal);
  // By default, Consul leaves out the records that do not fit, and does not mark the response as truncated.
  if (!small.flag_tc && small.byteLength <= udpBytes / 2) return small;

  const answered = new AbortController();
  const waiting = AbortSignal.any([signal, answered.signal]);
  const overTcp = askTcp(server, streamEncode(packetFor(udpBytes)), isAnswer, waiting);
  const inFragments = async (): Promise<DecodedPacket> => {
    const early = await Promise.race([overTcp.catch(() => undefined), pause(tcpHeadStartMs, waiting)]);
    if (early !== undefined) return early;
    waiting.throwIfAborted();
    const large = await askUdp(server, encode(packetFor(fragmentedBytes)), isAnswer, waiting);
    return large.flag_tc ? overTcp : large;
  };
  try {
    return await Promise.any([overTcp, inFragments()]);
  } catch (cause) {
    const where = `${server.address}:${server.port}`;
    const problem = `the response to ${question.type} ${question.name} is too large for UDP, and the DNS server ${where} did not send it over TCP`;
    throw new Error(`${problem}: allow TCP to that port`, { cause });
  } finally {
    answered.abort();
  }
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
