import { json } from 'node:stream/consumers';
import { TestCluster } from './cluster.js';

/** A persistent counter. Only what it has synced to `file` survives a restart. */
export class Database {
  state: { index: number; total: number };
  bytes = 1_000;
  snapshots = 0;
  restores = 0;

  constructor(readonly file = { index: 0, total: 0 }) {
    this.state = { ...file };
  }

  apply({ index, command }) {
    this.state = { index, total: this.state.total + command.add };
    return this.state.total;
  }

  query = () => this.state.total;
  lastApplied = () => this.state.index;

  sync(index: number) {
    Object.assign(this.file, Object.assign(this.state, { index }));
    return { bytes: this.bytes };
  }

  async *snapshot({ index }) {
    this.snapshots++;
    this.sync(index);
    yield Buffer.from(JSON.stringify(this.state).padEnd(this.bytes));
  }

  async restore(chunks, { index }) {
    this.state = await json(chunks);
    this.restores++;
    this.sync(index);
  }
}

export class CheckpointedDatabase extends Database {
  persistThrough = this.sync;
}

/** Members with a database each, which keep no log before a snapshot. */
export class DatabaseCluster extends TestCluster {
  readonly databases = new Map<string, Database>();
  kind = CheckpointedDatabase;

  /** Each member has the total 7, and a snapshot of it. */
  static async of(ids: string, kind = CheckpointedDatabase, options = {}): Promise<DatabaseCluster> {
    const cluster = new DatabaseCluster([...ids], {
      trailingLogs: 0,
      trailingBytes: 0,
      stabilizationTimeMs: 0,
      ...options,
    });
    cluster.kind = kind;
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    await cluster.addAndSnapshot(7);
    return cluster;
  }

  override make(id: string, options = {}) {
    const stateMachine = new this.kind(this.databases.get(id)?.file);
    this.databases.set(id, stateMachine);
    return super.make(id, { stateMachine, ...options });
  }

  database(id: string): Database {
    return this.databases.get(id)!;
  }

  async addAndSnapshot(add: number): Promise<void> {
    await (await this.leader()).apply({ add });
    for (const node of this.nodes.values()) {
      if (node.state === 'running') await node.catchUp().then(() => node.snapshot());
    }
  }

  async total(id: string): Promise<number> {
    return (await this.node(id).read('total', { timeoutMs: 60_000 })).value;
  }
}
