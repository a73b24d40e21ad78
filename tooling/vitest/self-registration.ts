import type { Discovery, Logger } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import type { Service } from '../services/index.mjs';
import { idleWatchTest } from './idle-watch.ts';
import { outageGoesUnnoticed } from './registry-outage.ts';
import { watchLatency } from './watch-latency.ts';

interface Registry {
  readonly name: string;
  service(): Service;
  /** The TTL of a registration. */
  readonly ttlMs: number;
  /** An empty part of the registry, and a factory of discoveries for it. */
  setup(options?: { readonly logger: Logger; readonly ttlMs: number }): { create(): Discovery };
}

const self = { id: 'a', address: '127.0.0.1', port: 7_000 };

/** Tests for a registry in which nodes register themselves, against its real server. */
export function selfRegistrationTests({ name, service, ttlMs, setup }: Registry): void {
  const two = async (): Promise<[Discovery, Discovery]> => {
    const { create } = setup();
    const a = create();
    const b = create();
    await Promise.all([a.start(), b.start()]);
    return [a, b];
  };

  it('a watch reports a new node within two seconds', async () => {
    const [a, b] = await two();
    const register = () => a.register(self).then(() => undefined);
    expect(await watchLatency(name, b, register)).toBeLessThan(2_000);
    await Promise.all([a.stop(), b.stop()]);
  });

  idleWatchTest(async (logger) => {
    // The spell outlasts the TTL, so the registration must be renewed too.
    const { create } = setup({ logger, ttlMs: 30_000 });
    const registered = create();
    onTestFinished(() => registered.stop());
    await registered.start();
    await registered.register(self);
    return { watcher: create(), leave: () => registered.unregister() };
  });

  it('a cluster keeps working while the registry is down, and registers again when it is back', async () => {
    await outageGoesUnnoticed({ service: service(), ttlMs, discover: setup().create });
  }, 180_000);

  it('registrations and watches recover after the registry was killed', async () => {
    const [a, b] = await two();
    await a.register(self);
    await service().kill();
    await expect(b.getNodes()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE', retryable: true });
    await service().start();
    await expect.poll(() => b.getNodes().catch(() => []), { timeout: 60_000 }).toHaveLength(1);
    for await (const change of b.watch()) {
      expect(change).toMatchObject({ type: 'added', node: { id: 'a' } });
      break;
    }
    await Promise.all([a.stop(), b.stop()]);
  }, 120_000);
}
