import 'reflect-metadata';
import { once } from 'node:events';
import { Controller, Get, Inject, Injectable, Module, Scope } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { queue, tryLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { createTestCluster } from '@raft/node/testing';
import { defer, lastValueFrom } from 'rxjs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { currentLock, RaftCron, RaftHealthIndicator, RaftLock, RaftModule, RaftWorker } from '../src/index.ts';

/** Applies decorators as the compiler would. */
const decorate = (type, method, ...decorators) =>
  Object.defineProperty(
    type.prototype,
    method,
    Reflect.decorate(decorators, type.prototype, method, Object.getOwnPropertyDescriptor(type.prototype, method)),
  );

async function start(options, { imports = [], ...metadata } = {}, logger = false) {
  class App {}
  Module({ imports: [options.module ? options : RaftModule.forRoot(options), ...imports], ...metadata })(App);
  const app = await NestFactory.create(App, { logger, abortOnError: false });
  onTestFinished(() => app.close().catch(() => {}));
  return app.init();
}

async function testCluster() {
  const cluster = await createTestCluster({ now: '2030-01-01T00:00:00Z', handlerWaitMs: 0 });
  onTestFinished(() => cluster.stop());
  return cluster;
}

it('runs each tick and job on one of two applications, and logs what they throw', async () => {
  const cluster = await testCluster();
  const calls = [];
  class Base {
    tick() {
      calls.push(`tick ${this.kv instanceof KvClient}`);
    }
  }
  class Work extends Base {
    job({ value, attempt }) {
      if (attempt === 1) throw new Error('not yet');
      calls.push(value);
    }
  }
  decorate(Base, 'tick', RaftCron('hourly', '@hourly'));
  decorate(Work, 'job', RaftWorker('q', { concurrency: 2, ackWithinMs: 5_000 }));
  Inject(KvClient)(Work.prototype, 'kv');
  const logger = { log() {}, warn() {}, error: vi.fn() };
  const providers = [Work, { provide: 'alias', useExisting: Work }];
  const first = await start({ kv: cluster.kv }, { providers }, logger);
  class Settings {}
  Module({ providers: [{ provide: 'kv', useValue: cluster.addProcess().kv }], exports: ['kv'] })(Settings);
  const options = { imports: [Settings], inject: ['kv'], useFactory: async (kv) => ({ kv }) };
  await start(RaftModule.forRootAsync(options), { providers }, logger);
  const jobs = queue(first.get(KvClient), 'q');
  await jobs.push('job');
  await cluster.advance(2 * 3_600_000);
  expect([calls, (await jobs.status()).idleWorkers]).toEqual([['job', 'tick true', 'tick true'], 2]);
  expect(logger.error.mock.calls).toEqual([["queue 'q': Error: not yet", expect.stringContaining('at '), 'Raft']]);
});

it('locks a route of a controller, whichever decorator comes first', async () => {
  const cluster = await testCluster();
  class Routes {
    async inner() {
      return { isTaken: (await tryLock(cluster.kv, 'route')) === null, isHeld: currentLock().isHeld() };
    }
    other() {
      return currentLock().isHeld();
    }
  }
  decorate(Routes, 'inner', RaftLock('route'), Get('inner'));
  decorate(Routes, 'other', Get('other'), RaftLock('route'));
  Controller({ scope: Scope.REQUEST })(Routes);
  const app = await start({ kv: cluster.kv }, { controllers: [Routes] });
  await app.listen(0, '127.0.0.1');
  const get = async (path) => (await fetch(`${await app.getUrl()}/${path}`)).json();
  expect([await get('inner'), await get('other')]).toEqual([{ isTaken: true, isHeld: true }, true]);
  expect(await tryLock(cluster.kv, 'route')).not.toBeNull();
  expect(currentLock).toThrow('outside a method');
  await app.close();
  await expect(new Routes().inner()).rejects.toThrow('no application with RaftModule');
});

it("takes the lock that the arguments name, in the cluster of the provider's application", async () => {
  const clusters = [await testCluster(), await testCluster()];
  class Accounts {
    held() {
      return Promise.all(clusters.map(({ kv }) => kv.count('_coordination/lock/ann/')));
    }
  }
  decorate(
    Accounts,
    'held',
    RaftLock((name) => name),
  );
  const apps = [];
  for (const { kv } of clusters) apps.push(await start({ kv }, { providers: [Accounts] }));
  expect([await apps[0].get(Accounts).held('ann'), await apps[1].get(Accounts).held('ann')]).toEqual([
    [1, 0],
    [0, 1],
  ]);
});

it('at shutdown is not ready, takes no more jobs, and waits for a running one only for drainMs', async () => {
  const cluster = await testCluster();
  const finish = new AbortController();
  class Work {
    job() {
      return once(finish.signal, 'abort').then(() => {});
    }
  }
  decorate(Work, 'job', RaftWorker('q'));
  const jobs = queue(cluster.kv, 'q');
  const patient = await start({ kv: cluster.kv }, { providers: [Work] });
  const hasty = await start({ kv: cluster.kv, drainMs: 1 }, { providers: [Work] });
  await jobs.pushMany([1, 2, 3]);
  await cluster.advance(100);
  const health = patient.get(RaftHealthIndicator);
  const closed = vi.fn();
  const closing = patient.close().then(closed);
  await hasty.close();
  await expect.poll(() => health.check()).toMatchObject({ raft: { status: 'down' } });
  expect(closed).not.toHaveBeenCalled();
  finish.abort();
  await closing;
  await cluster.advance(100);
  expect(await jobs.counts()).toMatchObject({ waiting: 1, active: 0 });
});

it('tells Terminus whether the cluster answers', async () => {
  const cluster = await testCluster();
  const own = cluster.addProcess();
  const app = await start({ kv: own.kv }, { imports: [TerminusModule] });
  const check = () => app.get(HealthCheckService).check([() => app.get(RaftHealthIndicator).check('map')]);
  expect(await check()).toMatchObject({ status: 'ok', info: { map: { status: 'up' } } });
  own.partition();
  const failed = check().catch((error) => error.getStatus());
  await cluster.advance(2_000);
  expect(await failed).toBe(503);
});

it('locks with the map of its own module, when testing modules are compiled but neither initialized nor closed', async () => {
  class Billing {
    order(kv) {
      return tryLock(kv, 'orders');
    }
  }
  decorate(Billing, 'order', RaftLock('orders'));
  const modules = [];
  for (const { kv } of [await testCluster(), await testCluster(), await testCluster()]) {
    class Root {}
    Module({ imports: [RaftModule.forRoot({ kv })], providers: [Billing] })(Root);
    // Like `compile()` of @nestjs/testing, this makes the providers and calls no hook.
    const app = await NestFactory.create(Root, { logger: false });
    onTestFinished(() => app.close());
    modules.push({ kv, billing: app.get(Billing) });
  }
  for (const { kv, billing } of modules) expect(await billing.order(kv)).toBeNull();
  await expect(new Billing().order()).rejects.toThrow('a singleton of none');
});

it('refuses to start with what it would otherwise ignore', async () => {
  const { kv } = await testCluster();
  const providerWith = (decorator, scope) => {
    class Work {
      run() {}
    }
    decorate(Work, 'run', decorator);
    Injectable({ scope })(Work);
    return { providers: [Work] };
  };
  await expect(start({ kv }, providerWith(RaftWorker('q'), Scope.REQUEST))).rejects.toThrow('is no singleton');
  await expect(start({ kv }, providerWith(RaftWorker('q', { concurrency: 0 })))).rejects.toThrow('concurrency');
  await expect(start({ kv }, providerWith(RaftCron('c', 'often')))).rejects.toThrow('often');
  await expect(start({ kv, dir: 'data' })).rejects.toThrow('either a KvClient');
  await expect(start({ folder: 'data' })).rejects.toThrow('dir');
  expect(() => RaftCron('0 7 * * *')).toThrow('needs a name first');
  expect(() => RaftModule.forRootAsync({ useClass: Object })).toThrow('takes useFactory');
});

it('fails to start if a handler would never run because its factory provider is not a singleton', async () => {
  const cluster = await testCluster();
  class Reports {
    run() {}
  }
  decorate(Reports, 'run', RaftWorker('q'), RaftCron('daily', '@daily'));
  const useFactory = () => new Reports();
  const refusalWith = async (provider, others = [], options = {}) => {
    const providers = [{ provide: Reports, useFactory, ...provider }, ...others];
    return start({ kv: cluster.addProcess().kv, ...options }, { providers }).then(
      () => [],
      ({ message }) => [message.split(',')[0]],
    );
  };
  const ofCron = ["Reports never handles the cron job 'daily'"];
  const scope = Scope.REQUEST;
  expect(await refusalWith({ scope })).toEqual(ofCron);
  expect(await refusalWith({ scope: Scope.TRANSIENT })).toEqual(ofCron);
  expect(await refusalWith({ inject: ['user'] }, [{ provide: 'user', useFactory: () => 'ann', scope }])).toEqual(
    ofCron,
  );
  expect(await refusalWith({ scope }, [], { cron: false })).toEqual(["Reports never handles the queue 'q'"]);
  expect(await refusalWith({ scope }, [{ provide: 'singleton', useFactory }])).toEqual([]);
  expect(await refusalWith({})).toEqual([]);
  const user = { provide: 'user', inject: ['reports'], useFactory: () => 'ann' };
  expect(await refusalWith({ provide: 'reports', scope: Scope.TRANSIENT }, [user])).toEqual(ofCron);
});

it("logs once that a handler never runs if only a request's instance reveals it", async () => {
  const cluster = await testCluster();
  class Reports {
    run() {}
  }
  decorate(Reports, 'run', RaftWorker('q'));
  const providers = [
    { provide: 'reports', scope: Scope.REQUEST, useFactory: async () => new Reports() },
    { provide: 'user', scope: Scope.REQUEST, useFactory: () => 'ann' },
  ];
  const logger = { log() {}, warn() {}, error: vi.fn() };
  const app = await start({ kv: cluster.kv }, { providers }, logger);
  const made = await Promise.all(['user', 'reports', 'reports'].map((token) => app.resolve(token)));
  expect(made).toEqual(['ann', expect.any(Reports), expect.any(Reports)]);
  expect(logger.error.mock.calls.map(([message]) => message)).toEqual([
    expect.stringMatching(/^Reports never handles the queue 'q'.*default scope/),
  ]);
});

it('runs handlers only between the last bootstrap hook and the first destroy hook', async () => {
  const cluster = await testCluster();
  const jobs = queue(cluster.kv, 'q');
  const seen = [];
  class Work {
    isOpen = false;
    async onApplicationBootstrap() {
      await jobs.push('early');
      await cluster.advance(100);
      this.isOpen = true;
    }
    async onModuleDestroy() {
      this.isOpen = false;
      await jobs.push('late');
      await cluster.advance(100);
    }
    job({ value }) {
      seen.push(`${value} ${this.isOpen}`);
    }
  }
  decorate(Work, 'job', RaftWorker('q'));
  const app = await start({ kv: cluster.kv }, { providers: [Work] });
  await cluster.advance(100);
  await app.close();
  expect(seen).toEqual(['early true']);
});

it('does not count the throw of a job that has outlasted drainMs', async () => {
  const cluster = await testCluster();
  const pool = new AbortController();
  class Work {
    job() {
      return once(pool.signal, 'abort').then(() => Promise.reject(new Error('closed')));
    }
  }
  decorate(Work, 'job', RaftWorker('q'));
  const app = await start({ kv: cluster.kv, drainMs: 1 }, { providers: [Work] });
  await queue(cluster.kv, 'q').push(1, { attempts: 1 });
  await cluster.advance(100);
  await app.close();
  pool.abort();
  await cluster.advance(200);
  expect(await queue(cluster.kv, 'q').counts()).toMatchObject({ waiting: 1, dead: 0 });
});

it.each([
  [{}, ['job', 'tick']],
  [{ cron: false }, ['job']],
  [{ workers: false }, ['tick']],
])('subscribes to Observables, of the handlers that %j leaves on', async (options, expected) => {
  const cluster = await testCluster();
  const calls = [];
  class Work {
    tick() {
      return defer(async () => calls.push('tick'));
    }
    job() {
      return defer(async () => calls.push('job'));
    }
    locked() {
      return defer(() => tryLock(cluster.kv, 'name'));
    }
  }
  decorate(Work, 'tick', RaftCron('hourly', '@hourly'));
  decorate(Work, 'job', RaftWorker('q'));
  decorate(Work, 'locked', RaftLock('name'));
  const app = await start({ kv: cluster.kv, ...options }, { providers: [Work] });
  await queue(cluster.kv, 'q').push(1);
  await cluster.advance(3_600_000);
  expect(calls).toEqual(expected);
  expect(await lastValueFrom(await app.get(Work).locked())).toBeNull();
});

it('lets a cron run finish undisturbed within drainMs', async () => {
  const cluster = await testCluster();
  const aborted = [];
  class Work {
    async tick({ signal }) {
      await new Promise((resolve) => cluster.kv.clock.setTimer(resolve, 8_000));
      aborted.push(signal.aborted);
    }
  }
  decorate(Work, 'tick', RaftCron('minutely', '* * * * *'));
  const app = await start({ kv: cluster.kv }, { providers: [Work] });
  await cluster.advance(60_100);
  const closed = app.close();
  await expect.poll(() => app.get(RaftHealthIndicator).check()).toMatchObject({ raft: { status: 'down' } });
  await cluster.advance(9_000);
  await closed;
  expect(aborted).toEqual([false]);
});

it.each([
  [[RaftCron('a', '@daily'), RaftCron('a', '@hourly')], "already runs a cron job named 'a'"],
  [[RaftCron('a', '*/90 * * * *')], 'would run at other times'],
])('fails to start with cron jobs that would not run as written (%#)', async (decorators, message) => {
  const { kv } = await testCluster();
  class Work {
    tick() {}
  }
  decorate(Work, 'tick', ...decorators);
  await expect(start({ kv }, { providers: [Work] })).rejects.toThrow(message);
});

it('rejects the call of a locked method that has lost its lock', async () => {
  const cluster = await testCluster();
  class Work {
    async run() {
      await cluster.kv.deleteAll({ prefix: '_coordination/lock/name/' });
      await cluster.advance(100);
    }
  }
  decorate(Work, 'run', RaftLock('name'));
  const app = await start({ kv: cluster.kv }, { providers: [Work] });
  await expect(app.get(Work).run()).rejects.toMatchObject({ code: 'RAFT_LEASE_EXPIRED', indeterminate: true });
});
