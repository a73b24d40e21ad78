import { createSocket, type Socket } from 'node:dgram';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { DiscoveredNode, DiscoveryChange } from '@raft/core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { type Service, serveRecords, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { idleWatchTest } from '../../../tooling/vitest/idle-watch.ts';
import { clusterPorts, outageGoesUnnoticed } from '../../../tooling/vitest/registry-outage.ts';
import { watchLatency } from '../../../tooling/vitest/watch-latency.ts';
import { type DnsDiscoveryOptions, dnsDiscovery } from '../src/index.js';

const missing = await whyNoService('dns');
const name = '_raft._tcp.raft.test';

describe.skipIf(missing !== undefined)('with a real DNS server', () => {
  let dns: Service;
  beforeAll(async () => {
    dns = await startService('dns');
  }, 120_000);
  afterAll(() => dns.stop());

  const find = async (options: Partial<DnsDiscoveryOptions> = {}): Promise<DiscoveredNode[]> => {
    const discovery = dnsDiscovery({ name, servers: [dns.url], ...options });
    await discovery.start();
    const nodes = await discovery.getNodes();
    await discovery.stop();
    return nodes.sort((a, b) => (a.id < b.id ? -1 : 1));
  };

  it('SRV records give ids, addresses and ports; a TXT record can give another id', async () => {
    const records = [
      '_raft._tcp SRV 0 0 7001 node-1',
      'node-1 A 127.0.0.1',
      '_raft._tcp SRV 0 0 7002 six',
      'six AAAA ::1',
      'six TXT "id=node-6"',
    ];
    await serveRecords(dns, records);
    expect(await find()).toEqual([
      { id: 'node-1', address: '127.0.0.1', port: 7001, isIdGuessed: true },
      { id: 'node-6', address: '::1', port: 7002 },
    ]);
  });

  it('address records give nodes whose id is the address', async () => {
    await serveRecords(dns, ['all A 10.0.0.1', 'all A 10.0.0.2', 'all AAAA fd00::1']);
    const host = { name: 'all.raft.test', port: 7_100 };
    expect((await find({ ...host, recordType: 'A' })).map(({ id, port }) => [id, port])).toEqual([
      ['10.0.0.1', 7_100],
      ['10.0.0.2', 7_100],
    ]);
    expect((await find({ ...host, recordType: 'AAAA' })).map(({ id }) => id)).toEqual(['fd00--1']);
  });

  const one = ['_raft._tcp SRV 0 0 7001 node-1', 'node-1 A 127.0.0.1'];

  idleWatchTest(async (logger) => {
    await serveRecords(dns, one);
    return { watcher: dnsDiscovery({ name, servers: [dns.url], logger }), leave: () => serveRecords(dns, []) };
  });

  it('a name may end with a dot, or be completed by the search list', async () => {
    await serveRecords(dns, [...one, '_raft._tcp.raft.test.sub SRV 0 0 7002 node-1']);
    const portFor = async (options: Partial<DnsDiscoveryOptions>) => (await find(options))[0]?.port;
    const search = ['none.raft.test', 'refused.test', 'sub.raft.test', 'raft.test.'];
    expect(await portFor({ name: `${name}.`, search, ndots: 5 })).toBe(7_001);
    expect(await portFor({ name: '_raft._tcp', search })).toBe(7_001);
    expect(await portFor({ search })).toBe(7_001);
    expect(await portFor({ search, ndots: 5 })).toBe(7_002);
  });

  it('targets that share a first label or a host are different nodes', async () => {
    const hosts = ['raft.east A 127.0.0.1', 'raft.west A 127.0.0.2', 'raft.west TXT "id=west"'];
    const targets = ['7001 raft.east', '7001 raft.west', '7002 raft.west'];
    await serveRecords(dns, [...hosts, ...targets.map((target) => `_raft._tcp SRV 0 0 ${target}`)]);
    expect((await find()).map(({ id, isIdGuessed }) => [id, isIdGuessed])).toEqual([
      ['127.0.0.1-7001', true],
      ['127.0.0.2-7001', true],
      ['127.0.0.2-7002', true],
    ]);
  });

  it.each([
    ['_typo._tcp.raft.test', 'the name does not exist (NXDOMAIN for _typo._tcp.raft.test)'],
    ['ns.raft.test', 'the name has no records of this type'],
  ])('%s has no nodes, and the description says why', async (asked, advice) => {
    const discovery = dnsDiscovery({ name: asked, servers: [dns.url] });
    await discovery.start();
    const where = `the SRV records of ${asked}`;
    expect(discovery.describe?.()).toEqual({ where, advice: expect.stringContaining(advice) });
    await discovery.stop();
  });

  it('the second server is asked when the first is silent, also after a garbage collection', async () => {
    await serveRecords(dns, ['all A 10.0.0.1']);
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const silent = await answering(() => {
      collect();
      return [];
    });
    onTestFinished(() => void silent.close());
    const servers = [`127.0.0.1:${silent.address().port}`, dns.url];
    const discovery = dnsDiscovery({ name: 'all.raft.test', recordType: 'A', servers });
    await expect(discovery.start()).resolves.toBe(undefined);
    await discovery.stop();
  });

  it('a truncated response is fetched over TCP, and an unknown name gives no nodes', async () => {
    const host = 'a-member-with-a-name-so-long-that-sixty-exceed-a-datagram';
    const many = Array.from({ length: 60 }, (_, i) => [
      `_raft._tcp SRV 0 0 ${7_000 + i} ${host}-${i}`,
      `${host}-${i} A 127.0.0.1`,
    ]);
    await serveRecords(dns, many.flat());
    expect(await find()).toHaveLength(60);
    expect(await find({ name: '_other._tcp.raft.test' })).toEqual([]);
  });

  it('a watch reports a new node within the TTL, also after an empty result', async () => {
    await serveRecords(dns, []);
    const discovery = dnsDiscovery({ name, servers: [dns.url] });
    await discovery.start();
    const appear = async () => {
      await serveRecords(dns, ['_raft._tcp 1 SRV 0 0 7001 node-1', 'node-1 1 A 127.0.0.1']);
      return performance.now();
    };
    // One second, and another for a busy machine.
    expect(await watchLatency('DNS, with records that live for 1,000 ms', discovery, appear)).toBeLessThan(2_000);
    await discovery.stop();
  });

  it('a cluster keeps working when the DNS server is killed', async () => {
    const records = clusterPorts.map((port, i) => [
      `_raft._tcp SRV 0 0 ${port} node-${i + 1}`,
      `node-${i + 1} A 127.0.0.1`,
    ]);
    await serveRecords(dns, records.flat());
    await outageGoesUnnoticed({
      service: dns,
      ttlMs: 3_000,
      discover: () => dnsDiscovery({ name, servers: [dns.url] }),
    });
  }, 180_000);

  it('changes are seen when the TTL has expired', async () => {
    await serveRecords(dns, ['_raft._tcp 1 SRV 0 0 7001 node-1', 'node-1 1 A 127.0.0.1']);
    const discovery = dnsDiscovery({ name, servers: [dns.url] });
    await discovery.start();
    const changes = discovery.watch()[Symbol.asyncIterator]();
    const next = async (): Promise<DiscoveryChange> => (await changes.next()).value as DiscoveryChange;
    expect(await next()).toMatchObject({ type: 'added', node: { id: 'node-1' } });
    await serveRecords(dns, ['_raft._tcp 1 SRV 0 0 7009 node-1', 'node-1 1 A 127.0.0.1']);
    expect(await next()).toMatchObject({ type: 'updated', node: { port: 7_009 } });
    await serveRecords(dns, []);
    expect(await next()).toMatchObject({ type: 'removed', node: { id: 'node-1' } });
    await discovery.stop();
    expect((await changes.next()).done).toBe(true);
  });
});

describe.skipIf((await whyNoService('consul')) !== undefined)("with a real Consul's DNS", () => {
  it('all five instances of a service are found, by SRV and by A records', async () => {
    const [port] = await freePorts(1);
    await using consul = await startService('consul', { args: () => [`-dns-port=${port}`] });
    for (let n = 1; n <= 5; n++) {
      const body = JSON.stringify({ ID: `n${n}`, Name: 'raft', Address: `10.0.0.${n}`, Port: 7_000 + n });
      await fetch(`${consul.url}/v1/agent/service/register`, { method: 'PUT', body });
    }
    for (const recordType of ['SRV', 'A'] as const) {
      const discovery = dnsDiscovery({ name: 'raft.service.consul', recordType, servers: [`127.0.0.1:${port}`] });
      await discovery.start();
      const addresses = async () => (await discovery.getNodes()).map(({ address }) => address).sort();
      await expect.poll(addresses, { timeout: 30_000 }).toEqual([1, 2, 3, 4, 5].map((n) => `10.0.0.${n}`));
      await discovery.stop();
    }
  }, 120_000);
});

/** A fake DNS server. */
async function answering(answer: (question: Buffer) => readonly Uint8Array[]): Promise<Socket> {
  const socket = createSocket('udp4');
  socket.on('message', (question, { port, address }) => {
    for (const packet of answer(question)) socket.send(packet, port, address);
  });
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));
  return socket;
}
