import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { decode, encode, streamDecode, streamEncode, TRUNCATED_RESPONSE } from 'dns-packet';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { holdTimeouts } from '../../../tooling/vitest/timeouts.ts';
import { dnsDiscovery } from '../src/index.js';

const name = '_raft._tcp.raft.test';
const srv = (n: number) => ({ type: 'SRV', name, data: { target: `node-${n}.raft.test`, port: 7_000 + n } });
const v4 = (host: string) => ({ type: 'A', name: host, data: '10.0.0.1' });
const v6 = (host: string) => ({ type: 'AAAA', name: host, data: 'fd00::1' });
const refused = { flags: 5, answers: [] };
const withoutNodes = {
  'is truncated': { flags: TRUNCATED_RESPONSE, answers: [srv(1)] },
  'has no records': { answers: [] },
  'has only an alias': { answers: [{ type: 'CNAME', name, data: 'other.raft.test' }] },
  'returns NOTIMP': { flags: 4, answers: [] },
  'returns REFUSED': refused,
};

/** A discovery at a server with this zone. `fit` makes a datagram of a response that is larger than the query allows. */
async function discoveryOf(zone, settings = {}) {
  const { fit = encode, overTcp = 'responds', passesFragments = true, options = {} } = settings;
  let isDown = settings.isDownUntilTcp;
  const respond = ({ id, questions }) => ({ type: 'response', id, questions, ...zone(questions[0]) });
  const tcp = createServer((socket) => {
    socket.on('error', () => {});
    if (settings.onConnection?.() === 'refuse') return socket.destroy();
    socket.on('data', async (bytes) => {
      if (settings.tcpDelayMs) await sleep(settings.tcpDelayMs);
      const response = respond(streamDecode(bytes));
      if (isDown || overTcp === 'closes') socket.end();
      else if (overTcp === 'responds') socket.write(streamEncode(response));
      else if (overTcp in withoutNodes) socket.write(streamEncode({ ...response, ...withoutNodes[overTcp] }));
      isDown = false;
    });
  });
  await once(tcp.listen(0, '127.0.0.1'), 'listening');
  const udp = createSocket('udp4', (bytes, from) => {
    const query = decode(bytes);
    if (isDown || settings.drops?.(query.questions[0])) return;
    const room = query.additionals[0].udpPayloadSize;
    const whole = encode(respond(query));
    const datagram = whole.length > room ? fit(respond(query), room) : whole;
    if (passesFragments || datagram.length <= 1_472) udp.send(datagram, from.port, from.address);
  });
  await once(udp.bind(tcp.address().port, '127.0.0.1'), 'listening');
  const discovery = dnsDiscovery({ name, servers: [`127.0.0.1:${udp.address().port}`], ...options });
  onTestFinished(async () => {
    await discovery.stop();
    udp.close();
    tcp.close();
  });
  await discovery.start();
  return discovery;
}

const nodesOf = async (zone, settings?) => (await discoveryOf(zone, settings)).getNodes();

describe('a long list of nodes', () => {
  const zoneOf = (count: number) => (question) => ({
    answers: { SRV: range(count).map(srv), A: [v4(question.name)] }[question.type] ?? [],
  });

  const marks = (response) => encode({ ...response, flags: TRUNCATED_RESPONSE, answers: [] });
  const cuts = (response, room) => encode({ ...response, flags: TRUNCATED_RESPONSE }).subarray(0, room);
  const keeps = (count) => (response) =>
    encode({ ...response, answers: response.answers.slice(0, count), additionals: [] });

  it.each([
    ['marks it as truncated', marks],
    ['cuts it within a record', cuts],
    ['silently leaves records out', keeps(60)],
  ])('arrives whole from a server that %s', async (_, fit) => {
    // Otherwise TCP can be too late on a busy machine.
    holdTimeouts();
    expect(await nodesOf(zoneOf(100), { fit })).toHaveLength(100);
  });

  it("arrives whole from a server that silently drops a record and the nodes' metadata, as Consul does", async () => {
    holdTimeouts();
    const additionals = range(25).map(() => ({ type: 'TXT', name: 'node-1.raft.test', data: 'x'.repeat(200) }));
    const zone = (question) => ({ ...zoneOf(5)(question), ...(question.type === 'SRV' && { additionals }) });
    expect(await nodesOf(zone, { fit: keeps(4) })).toHaveLength(5);
  });

  it('arrives whole from a server that silently leaves addresses out', async () => {
    holdTimeouts();
    const answers = range(200).map((n) => ({ type: 'A', name, data: `10.0.1.${n}` }));
    const zone = ({ type }) => ({ answers: type === 'A' ? answers : [] });
    expect(await nodesOf(zone, { fit: keeps(100), options: { recordType: 'A' } })).toHaveLength(200);
  });

  it('arrives whole where fragments are dropped', async () => {
    expect(await nodesOf(zoneOf(40), { passesFragments: false })).toHaveLength(40);
  });

  it('arrives whole after an outage in which TCP has failed', async () => {
    expect(await nodesOf(zoneOf(100), { fit: marks, isDownUntilTcp: true })).toHaveLength(100);
  });

  it('arrives whole over an earlier connection, if the server refuses the next one', async () => {
    let connections = 0;
    const settings = {
      fit: marks,
      drops: ({ type }) => type === 'SRV' && connections % 2 === 0,
      onConnection: () => (++connections % 2 === 0 ? 'refuse' : 'accept'),
      tcpDelayMs: 600,
    };
    const discovery = await discoveryOf(zoneOf(100), settings);
    expect(await discovery.getNodes()).toHaveLength(100);
  });

  it('opens no connection for each node whose datagram is late', async () => {
    let connections = 0;
    const asked = new Set();
    const drops = ({ name, type }) => type === 'A' && !asked.has(name) && asked.add(name);
    expect(await nodesOf(zoneOf(20), { drops, onConnection: () => connections++ })).toHaveLength(20);
    expect(connections).toBeLessThan(20);
  });

  it.each(['closes', 'is silent', ...Object.keys(withoutNodes)])(
    'arrives whole in a datagram if TCP %s',
    async (overTcp) => {
      expect(await nodesOf(zoneOf(40), { overTcp })).toHaveLength(40);
    },
  );

  it('is an error that asks for TCP if it is too large for a datagram', async () => {
    await expect(nodesOf(zoneOf(100), { fit: marks, overTcp: 'closes' })).rejects.toThrow('allow TCP to that port');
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

  it("is the response's IPv6 address if the server rejects the query for A", async () => {
    const zone = ({ type }) => (type === 'SRV' ? { answers: [srv(1)], additionals: [v6(host)] } : refused);
    expect(await nodesOf(zone)).toMatchObject([{ address: 'fd00::1' }]);
  });

  it("is the response's IPv6 address if the query for A gets no response", async () => {
    const zone = ({ type }) => (type === 'SRV' ? { answers: [srv(1)], additionals: [v6(host)] } : {});
    const settings = { drops: ({ type }) => type === 'A', options: { timeoutMs: 2_000 } };
    expect(await nodesOf(zone, settings)).toMatchObject([{ address: 'fd00::1' }]);
  });

  it('stays IPv4 while the query for A fails', async () => {
    const other = 'node-2.raft.test';
    let forA = { answers: [v4(host)] };
    const list = { answers: [srv(1), srv(2)], additionals: [v6(host), v4(other)] };
    const discovery = await discoveryOf(({ type }) => ({ SRV: list, A: forA })[type] ?? {});
    forA = refused;
    expect(await discovery.getNodes()).toMatchObject([{ address: '10.0.0.1' }, { address: '10.0.0.1' }]);
  });

  it('stays IPv4, with a warning, if that query fails for every node of the response', async () => {
    let forA = { answers: [v4(host)] };
    const list = { answers: [srv(1)], additionals: [v6(host)] };
    const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
    const discovery = await discoveryOf(({ type }) => ({ SRV: list, A: forA })[type] ?? {}, { options: { logger } });
    forA = refused;
    expect(await discovery.getNodes()).toMatchObject([{ address: '10.0.0.1' }]);
    expect(logger.warn).toHaveBeenCalled();
  });
});
