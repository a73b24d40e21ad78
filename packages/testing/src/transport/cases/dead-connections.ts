import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lane } from '@raft/base/helpers';
import { heartbeat, lanes, messageIn } from '../messages.js';
import { TcpProxy } from '../tcp-proxy.js';
import type { TestCluster } from '../test-cluster.js';
import type { TestNode } from '../test-node.js';
import type { Case } from './case.js';

/** Twice the default `electionTimeoutMaxMs`: a cluster must accept writes again within this time. */
const recoveryMs = 4_000;

/** One direction between two nodes, through a proxy, with every lane connected. */
class Route {
  private round = 0;

  private constructor(
    private readonly from: TestNode,
    private readonly to: TestNode,
    private readonly proxy: TcpProxy,
  ) {}

  static async open(cluster: TestCluster, from: TestNode, to: TestNode): Promise<Route> {
    const proxy = cluster.use(await TcpProxy.start(to.transport.address()));
    from.knows(to, proxy.address);
    const route = new Route(from, to, proxy);
    for (const lane of lanes) await route.delivers(lane);
    return route;
  }

  /** Silences every connection, or the one that carries `lane`. */
  async kill(lane?: Lane): Promise<void> {
    if (lane === undefined) this.proxy.vanish();
    else await this.proxy.vanishBusiest(() => this.deliversMany(lane));
  }

  delivers(lane: Lane): Promise<void> {
    return this.from.sendUntilReceived(this.to, messageIn[lane](++this.round));
  }

  private async deliversMany(lane: Lane): Promise<void> {
    for (let i = 0; i < 20; i++) await this.delivers(lane);
  }
}

async function recovers(deliveries: readonly Promise<void>[]): Promise<void> {
  const start = performance.now();
  await Promise.all(deliveries);
  const tookMs = Math.round(performance.now() - start);
  assert.ok(tookMs < recoveryMs, `dead connections held messages up for ${tookMs} ms`);
}

/** A NAT or a firewall has lost its state: open connections carry nothing and are not closed, and new ones work. */
export const deadConnectionCases: readonly Case[] = [
  {
    name: 'replaces the connections of all lanes in both directions',
    needs: ['tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const routes = [await Route.open(cluster, a, b), await Route.open(cluster, b, a)];
      for (const route of routes) await route.kill();
      await recovers(routes.flatMap((route) => lanes.map((lane) => route.delivers(lane))));
    },
  },
  {
    name: 'replaces the connections of all lanes when only one direction is dead',
    needs: ['tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const dead = await Route.open(cluster, a, b);
      const alive = await Route.open(cluster, b, a);
      await dead.kill();
      await recovers(lanes.flatMap((lane) => [dead.delivers(lane), alive.delivers(lane)]));
    },
  },
  {
    name: 'replaces the connections for entries and snapshots while the one for heartbeats is alive',
    needs: ['tcp', 'lanes'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const there = await Route.open(cluster, a, b);
      const back = await Route.open(cluster, b, a);
      await there.kill('log');
      await back.kill('snapshot');
      await recovers([there.delivers('log'), back.delivers('snapshot')]);
    },
  },
  {
    name: 'keeps dialling a peer that has been down for many reconnect delays',
    needs: ['tcp'],
    async run(cluster) {
      const [a, b] = await cluster.pair();
      const { port } = b.transport.address();
      await b.stop();
      for (let round = 0; round < 100; round++) {
        a.transport.send('b', heartbeat(round));
        await sleep(10);
      }
      await recovers([a.sendUntilReceived(await cluster.start('b', {}, { port }), heartbeat(100))]);
    },
  },
];
