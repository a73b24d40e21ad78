import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { decode, encode, streamDecode, streamEncode, TRUNCATED_RESPONSE } from 'dns-packet';
import { describe, expect, it, onTestFinished } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { dnsDiscovery } from '../src/index.js';

const name = '_raft._tcp.raft.test';
const srv = (n: number) => ({ type: 'SRV', name, data: { target: `node-${n}.raft.test`, port: 7_000 + n } });
const v4 = (host: string) => ({ type: 'A', name: host, data: '10.0.0.1' });
const v6 = (host: string) => ({ type: 'AAAA', name: host, data: 'fd00::1' });

/** The nodes found at a server with this zone. `fit` makes a datagram of a response that is larger than the query allows. */
async function nodesOf(zone, { fit = encode, overTcp = 'responds', passesFragments = false } = {}) {
  const respond = ({ id, questions }) => ({ type: 'response', id, questions, ...zone(questions[0]) });
  const tcp = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      if (overTcp === 'responds') socket.write(streamEncode(respond(streamDecode(bytes))));
      else if (overTcp === 'closes') socket.end();
    });
  });
  await once(tcp.listen(0, '127.0.0.1'), 'listening');
  const udp = createSocket('udp4', (bytes, from) => {
    const query = decode(bytes);
    const room = query.additionals[0].udpPayloadSize;
    const whole = encode(respond(query));
    const datagram = whole.length > room ? fit(respond(query), room) : whole;
    if (passesFragments || datagram.length <= 1_472) udp.send(datagram, from.port, from.address);
  });
  await once(udp.bind(tcp.address().port, '127.0.0.1'), 'listening');
  const discovery = dnsDiscovery({ name, servers: [`127.0.0.1:${udp.address().port}`], timeoutMs: 5_000 });
  onTestFinished(async () => {
    await discovery.stop();
    udp.close();
    tcp.close();
  });
  await discovery.start();
  return discovery.getNodes();
}

describe('a long list of nodes', () => {
  const zoneOf = (count: number) => (question) => ({
    answers: { SRV: range(count).map(srv), A: [v4(question.name)] }[question.type] ?? [],
  });

  const servers = [
    ['marks it as truncated', (response) => encode({ ...response, flags: TRUNCATED_RESPONSE, answers: [] })],
    [
      'cuts it within a record',
      (response, room) => encode({ ...response, flags: TRUNCATED_RESPONSE }).subarray(0, room),
    ],
    ['silently leaves records out', (response) => encode({ ...response, answers: response.answers.slice(0, 18) })],
  ];

  it.each(servers)('arrives whole from a server that %s', async (_, fit) => {
    expect(await nodesOf(zoneOf(40), { fit })).toHaveLength(40);
  });

  describe.each(['closes', 'is silent'])('where TCP %s', (overTcp) => {
    it('arrives whole if it needs no fragments', async () => {
      expect(await nodesOf(zoneOf(18), { overTcp })).toHaveLength(18);
    });

    it.each(servers)('arrives whole in fragments from a server that %s', async (_, fit) => {
      expect(await nodesOf(zoneOf(40), { fit, overTcp, passesFragments: true })).toHaveLength(40);
    });
  });

  it.each([
    ['is too large for any datagram', 100, servers[0][1]],
    ['is silently shortened, and fragments are dropped', 40, servers[2][1]],
  ])('is an error that asks for TCP if it %s', async (_, count, fit) => {
    await expect(nodesOf(zoneOf(count), { fit, overTcp: 'closes' })).rejects.toThrow('allow TCP to that port');
  });
});

describe("a node's address", () => {
  const host = 'node-1.raft.test';

  it.each([
    ['IPv4 if IPv6 comes first', [v6(host), v4(host)], [v6(host), v4(host)], '10.0.0.1'],
    ['IPv4 if the response has only IPv6', [v6(host), v4(host)], [v6(host)], '10.0.0.1'],
    ['IPv6 if the host has no other', [v6(host)], [v6(host)], 'fd00::1'],
  ])('is %s', async (_, records, additionals, address) => {
    const zone = ({ type }) =>
      type === 'SRV' ? { answers: [srv(1)], additionals } : { answers: records.filter((one) => one.type === type) };
    expect(await nodesOf(zone)).toMatchObject([{ address }]);
  });
});
