import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { freePort } from './cluster.js';
import { type Finished, raft } from './shell.js';

export const tokens = { admin: 'admin-token-of-this-test', read: 'read-token-of-this-test' };

export interface StartedNode {
  readonly id: string;
  readonly port: number;
  readonly adminPort: number;
  readonly file: string;
}

/** Nodes that `raft start` runs from configuration files, in this process. */
export class StartedCluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'raft-started-'));
  readonly nodes: StartedNode[] = [];
  #stop = new AbortController();
  #runs: Promise<Finished>[] = [];

  static async of(ids: readonly string[]): Promise<StartedCluster> {
    const cluster = new StartedCluster();
    for (const id of ids) {
      const file = join(cluster.folder, `${id}.json`);
      cluster.nodes.push({ id, port: await freePort(), adminPort: await freePort(), file });
    }
    for (const node of cluster.nodes) cluster.configure(node);
    return cluster;
  }

  get env(): Record<string, string> {
    const RAFT_ENDPOINT = `http://127.0.0.1:${this.nodes[0]!.adminPort}/consensus`;
    return { RAFT_ENDPOINT, RAFT_TOKEN: tokens.admin, XDG_CONFIG_HOME: this.folder };
  }

  configure({ id, port, adminPort, file }: StartedNode, more: object = {}): void {
    const readers = [{ token: tokens.read, role: 'read' }];
    const consensus = {
      node_id: id,
      bind_addr: '127.0.0.1',
      bind_port: port,
      peers: this.nodes.map((peer) => ({ id: peer.id, address: '127.0.0.1', port: peer.port })),
      transport: { type: 'tcp' },
      admin_api: { bind_port: adminPort, enable_auth: true, api_key: tokens.admin, tokens: readers },
      raft: { heartbeat_interval: '100ms', election_timeout_min: '700ms', election_timeout_max: '1s' },
      storage: { path: join(this.folder, id) },
      ...more,
    };
    writeFileSync(file, JSON.stringify({ consensus }));
  }

  /** Resolves when the cluster takes a write. */
  async start(): Promise<void> {
    this.#stop = new AbortController();
    this.#runs = this.nodes.map(({ file }) => raft(['start', '-c', file], {}, [], this.#stop.signal));
    const write = () => raft(['apply', 'set', '{"key":"kept","value":1}'], this.env);
    await vi.waitFor(async () => expect(await write()).toMatchObject({ code: 0 }), { timeout: 30_000, interval: 100 });
  }

  /** Resolves with the lines that the nodes have logged. */
  async stop(): Promise<string[]> {
    this.#stop.abort();
    return (await Promise.all(this.#runs)).flatMap(({ notes }) => notes.split('\n').filter(Boolean));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true });
  }
}
