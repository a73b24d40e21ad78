import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { Agent, request } from 'node:https';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@raft/client';
import { lock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { expect } from 'vitest';
import { until } from '../../../../tooling/processes/until.mjs';
import type { Member } from './secured-cluster.js';

export interface Credential {
  readonly tls: { readonly ca: string; readonly cert?: string; readonly key?: string };
  readonly token?: string;
  /** A user of the map, who may not read the admin API's events. */
  readonly isUser?: boolean;
}

/** The key that the bystander writes all the time, so that a watch of it is never silent. */
const busyKey = 'keys/count';
const etcdPut = { key: btoa('keys/etcd'), value: btoa('1') };
const etcdWatch = { create_request: { key: btoa(busyKey) } };
export const patiently = { timeout: 30_000, interval: 200 };
const succeeds = (call: Promise<unknown>): Promise<boolean> => call.then(Boolean, () => false);

/** Uses one credential on one member, in every way that there is. etcd's port takes only certificates. */
export class Holder {
  /** Each resolves to something truthy if it works. A watch has `waitMs` for its next event. */
  readonly #ways = new Map<string, (waitMs: number) => Promise<unknown>>();
  readonly #closers: (() => unknown)[] = [];

  constructor(
    private readonly member: Member,
    private readonly credential: Credential,
  ) {}

  /** Resolves once every way has worked. */
  async open(): Promise<this> {
    await this.#openWebSocket();
    await this.#openAdminApi();
    if (this.credential.tls.cert !== undefined) await this.#openEtcd();
    await this.expectAccess();
    return this;
  }

  async expectAccess(): Promise<void> {
    expect(await this.#waysThat(false, patiently.timeout)).toEqual([]);
  }

  expectNoAccess(): Promise<void> {
    return expect.poll(() => this.#waysThat(true, 3_000), patiently).toEqual([]);
  }

  /** The ways that work now, or those that do not. */
  async #waysThat(work: boolean, waitMs: number): Promise<string[]> {
    const results = await Promise.all([...this.#ways.values()].map((way) => succeeds(way(waitMs))));
    return [...this.#ways.keys()].filter((_, i) => results[i] === work);
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#closers.map((close) => close()));
  }

  async #openWebSocket(): Promise<void> {
    const { tls, token } = this.credential;
    const options = { endpoints: `127.0.0.1:${this.member.adminPort}`, tls, token, applyTimeoutMs: 5_000 };
    const client = await connect(options);
    this.#closers.push(() => client.close());
    const kv = new KvClient(client);
    this.#ways.set('WebSocket, open', () => kv.set('keys/socket', 1));
    this.#ways.set('WebSocket, new', async () => {
      await using fresh = await connect({ ...options, connectTimeoutMs: 3_000 });
      return await new KvClient(fresh).set('keys/socket', 1);
    });
    this.#follow('WebSocket, watch', kv.watch({ key: busyKey }));
  }

  async #openAdminApi(): Promise<void> {
    const { adminPort } = this.member;
    this.#addHttp1('admin API', adminPort, '/consensus/apply', {
      command: { type: 'set', key: 'keys/http', value: 1 },
    });
    if (!this.credential.isUser) this.#follow('admin API, events', await this.send(adminPort, '/consensus/events'));
  }

  async #openEtcd(): Promise<void> {
    const { etcdPort } = this.member;
    this.#addHttp1('etcd, HTTP/1.1', etcdPort, '/v3/kv/put', etcdPut);
    this.#follow('etcd, HTTP/1.1, watch', await this.send(etcdPort, '/v3/watch', etcdWatch));
    const session = connectHttp2(`https://127.0.0.1:${etcdPort}`, this.credential.tls).on('error', () => {});
    this.#closers.push(() => session.destroy());
    const post = (path: string, body: object) =>
      session.request({ ':method': 'POST', ':path': path }).end(JSON.stringify(body));
    this.#ways.set('etcd, HTTP/2, open', async () => {
      const stream = post('/v3/kv/put', etcdPut).resume();
      const [headers] = await Promise.race([once(stream, 'response'), once(stream, 'close')]);
      return headers?.[':status'] === 200;
    });
    this.#follow('etcd, HTTP/2, watch', post('/v3/watch', etcdWatch));
  }

  /** Node's agent offers the TLS session of its last connection, as browsers do. */
  #addHttp1(name: string, port: number, path: string, body: object): void {
    const kept = new Agent({ keepAlive: true, maxSockets: 1 });
    const resuming = new Agent();
    const write = (agent: Agent | false) => async () =>
      (await this.send(port, path, body, agent)).resume().statusCode === 200;
    this.#ways
      .set(`${name}, open`, write(kept))
      .set(`${name}, resumed`, write(resuming))
      .set(`${name}, new`, write(false));
    // The server would close an idle connection anyway.
    const timer = setInterval(() => succeeds(write(kept)()), 1_000);
    this.#closers.push(
      () => clearInterval(timer),
      () => kept.destroy(),
    );
  }

  #follow(name: string, events: AsyncIterable<unknown>): void {
    let onEvent = () => {};
    const read = async () => {
      for await (const _ of events) onEvent();
    };
    const ended = succeeds(read());
    const nextEvent = () => new Promise((resolve) => (onEvent = () => resolve(true)));
    // `@raft/client` keeps a watch open while it looks for a member that accepts it.
    this.#ways.set(name, (waitMs) => Promise.race([ended, nextEvent(), sleep(waitMs, false, { ref: false })]));
    this.#closers.push(() => (events as Partial<Readable>).destroy?.());
  }

  send(port: number, path: string, body?: object, agent: Agent | false = false) {
    const { tls, token } = this.credential;
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const options = { host: '127.0.0.1', port, path, method: body ? 'POST' : 'GET', headers, agent, ...tls };
    return new Promise((resolve, reject) => request(options, resolve).on('error', reject).end(JSON.stringify(body)));
  }
}

/** A client with a valid credential, which writes all the time, watches its writes and holds a lock. It counts on from `first`. */
export async function startBystander(
  members: readonly Member[],
  tls: { readonly current: Credential['tls'] },
  first = 0,
) {
  const client = await connect({ endpoints: members.map(({ adminPort }) => `127.0.0.1:${adminPort}`), tls });
  const kv = new KvClient(client);
  const held = await lock(kv, `bystander-${first}`);
  const { version } = await kv.set(busyKey, first);
  const seen: number[] = [];
  let written = first;
  let failure: unknown;
  const watch = async () => {
    for await (const { value } of kv.watch({ key: busyKey, from: version + 1 })) seen.push(value);
  };
  const write = async () => {
    for (; ; await sleep(50)) await kv.set(busyKey, ++written);
  };
  for (const loop of [watch, write]) loop().catch((error) => (failure ??= error));
  return {
    get written(): number {
      return written;
    },
    async expectNoLoss(): Promise<void> {
      const wanted = written + 2;
      await until('the bystander sees its next writes', () => failure !== undefined || first + seen.length >= wanted);
      expect(failure).toBeUndefined();
      expect(seen).toEqual(seen.map((_, i) => first + i + 1));
      expect(held.isHeld()).toBe(true);
    },
    close: () => client.close(),
  };
}
