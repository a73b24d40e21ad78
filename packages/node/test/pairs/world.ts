/** A member and the processes of an application under fake timers. All is real but the store and the wire. */
import { Readable } from 'node:stream';
import { localClient } from '@raft/client/carrier';
import { ClientServer } from '@raft/client-server';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftError, RaftNode } from '@raft/core';
import { KvClient, KvStateMachine } from '@raft/kv';
import { bytePrefixRange, changeAccess, newUserToken } from '@raft/kv/access';
import { accessControl, tokenAuthenticator } from '@raft/security';
import { vi } from 'vitest';
import { Identities } from '../../../admin-http/src/access/identify.ts';
import { Permit } from '../../../admin-http/src/clients/permit.ts';
import { machineNode } from '../../src/machines/client.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';
import Alarm from '../support/alarm.mjs';

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)));

/** Lets virtual time pass until `work` has settled. */
export async function inVirtualTime<T>(work: () => Promise<T>): Promise<T> {
  vi.useFakeTimers({ now: new Date('2030-01-01T00:00:00Z') });
  let isSettled = false;
  const result = work();
  void Promise.allSettled([result]).then(() => {
    isSettled = true;
  });
  try {
    for (let steps = 0; !isSettled; steps++) {
      if (steps > 20_000) throw new Error('the scenario is stuck');
      await vi.advanceTimersByTimeAsync(20);
    }
    return await result;
  } finally {
    vi.useRealTimers();
  }
}

export class World {
  node: RaftNode;
  /** The process that uses the feature. */
  app;
  #storage = memoryStorage();
  #server;
  #identities;
  readonly #clients = [];
  readonly #tokens = new Map([['admin', { token: 'admin' }]]);

  /** The user `app` has the keys under `prefix`. */
  constructor(
    readonly prefix: string,
    readonly hasMachines: boolean,
  ) {}

  async start() {
    await this.startMember();
    await this.addUser('app', this.prefix);
    // With downtime in its past, the cluster's clock differs from the wall clock.
    await this.outage(3_600_000);
    this.app = await this.connect();
  }

  async startMember() {
    this.node = new RaftNode({
      nodeId: 'a',
      peers: [{ id: 'a', address: 'memory', port: 1 }],
      stateMachine: this.hasMachines
        ? new MapWithMachines({ alarm: { stateMachine: new Alarm() } })
        : new KvStateMachine(),
      storage: this.#storage,
      transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
      healthCheckIntervalMs: 0,
    });
    await this.node.start();
    await this.node.catchUp();
    const authenticator = tokenAuthenticator({ tokens: [{ token: 'admin', name: 'admin', role: 'admin' }] });
    this.#identities = new Identities(this.node, accessControl({ authenticator }));
    this.#server = new ClientServer(this.node, { maxFrameBytes: 1024 * 1024 });
  }

  async stopMember(options) {
    this.#server?.close();
    this.#server = undefined;
    await this.node.stop(options);
  }

  async powerOff() {
    for (const client of this.#clients.splice(0)) kill(client);
    await this.stopMember({ graceful: false });
  }

  async outage(ms: number) {
    await this.powerOff();
    vi.setSystemTime(Date.now() + ms);
    await this.startMember();
  }

  async restore() {
    const backup = await Readable.from(this.node.backup())
      .map((chunk) => Buffer.from(chunk))
      .toArray();
    await this.powerOff();
    await sleep(2_000);
    this.#storage = memoryStorage();
    await RaftNode.restore(Readable.from(backup), this.#storage);
    await this.startMember();
  }

  async addUser(user: string, prefix: string) {
    await changeAccess(this.node, [
      { op: 'addRole', role: user },
      { op: 'permit', role: user, access: 'readwrite', ...bytePrefixRange(prefix) },
      { op: 'addUser', user },
      { op: 'grantRole', user, role: user },
    ]);
    await this.#issueToken(user);
  }

  async rotateTokens() {
    for (const [user, { id }] of [...this.#tokens]) {
      if (id === undefined) continue;
      await this.#issueToken(user);
      await changeAccess(this.node, [{ op: 'removeToken', user, id }]);
    }
  }

  /** Starts a process. */
  async connect(user = 'app') {
    const { client, connected } = localClient('the member', (_url, _settings, events) => this.#dial(user, events));
    this.#clients.push(client);
    await connected;
    const kv = this.prefix === '' ? new KvClient(client) : new KvClient(client).namespace(this.prefix);
    return {
      kv,
      alarm: machineNode(client, 'alarm', { made: Alarm }),
      stop: () => client.close(),
      kill: () => kill(client),
    };
  }

  async #issueToken(user: string) {
    const token = newUserToken();
    await changeAccess(this.node, [{ op: 'addToken', user, hash: token.hash }]);
    this.#tokens.set(user, token);
  }

  #dial(user: string, events) {
    const later = (step) => void setTimeout(step, 1);
    let connection;
    const close = () =>
      later(() => {
        connection?.ended();
        events.failed(new RaftError('RAFT_CONNECTION_FAILED', 'the connection was closed'));
      });
    const wire = { bytesRead: 0, send: (frame) => later(() => connection.receive(frame)), terminate: close };
    const send = (frame, sent) =>
      later(() => {
        wire.bytesRead += frame.length;
        events.frame(frame);
        sent();
      });
    if (this.#server === undefined) close();
    else {
      const credentials = { token: this.#tokens.get(user).token, address: '127.0.0.1' };
      const permit = new Permit(this.#identities, credentials, Number.POSITIVE_INFINITY);
      connection = this.#server.accept({ send, pause() {}, resume() {}, close, terminate: close }, { permit });
    }
    return wire;
  }
}

/** The client sends nothing more, so it releases nothing. */
const kill = (client) => client.fail(new RaftError('RAFT_STOPPED', 'the process was killed'));
