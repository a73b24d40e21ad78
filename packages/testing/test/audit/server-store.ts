import { type BatchOp, memoryStorage, RaftError, type Storage, silentLogger } from '@raft/core';
import { BaseStorage, checksum, type StorageEngine, StoreErrors } from '@raft/core/storage';
import type { StorageSubject } from '@raft/testing/storage';

export type ServerMistake = 'writes without its lock' | 'ignores its place' | 'calls a lost response unavailable';

/** One place on a server, whose lock ends with the holder's connection. */
interface Server {
  readonly data: Storage;
  holder: object | null;
  isDown: boolean;
}

const record = (key: Uint8Array, value: Uint8Array) => ({ key, value, sum: checksum(key, value) });

class ServerStore extends BaseStorage<StorageEngine> {
  constructor(
    private readonly server: Server,
    private readonly mistake?: ServerMistake,
  ) {
    super({ errors: new StoreErrors({ store: 'a store', place: 'a server' }), sync: true, logger: silentLogger });
  }

  protected async openEngine(): Promise<StorageEngine> {
    const { server } = this;
    if (server.holder !== null) throw this.errors.inUse();
    server.holder = this;
    return {
      get: (key) => server.data.get(key).then((value) => value && record(key, value)),
      getRange: async ({ start, end }, options) =>
        (await server.data.getRange(start, end, options)).map(({ key, value }) => record(key, value)),
      write: (ops) => this.send(ops),
      close: () => {
        if (server.holder === this) server.holder = null;
      },
    };
  }

  private async send(ops: readonly BatchOp[]): Promise<void> {
    const { server, mistake } = this;
    const unavailable = new RaftError('RAFT_STORAGE_UNAVAILABLE', 'no connection');
    if (server.isDown || (server.holder !== this && mistake !== 'writes without its lock')) throw unavailable;
    await server.data.batch(ops);
    if (server.isDown) throw mistake === 'calls a lost response unavailable' ? unavailable : new Error('reset');
  }
}

export function serverSubject(mistake?: ServerMistake): StorageSubject<Server> {
  let data: Storage | undefined;
  return {
    name: 'a store on a server',
    async setup() {
      if (data === undefined || mistake !== 'ignores its place') {
        data = memoryStorage();
        await data.open();
      }
      return { data, holder: null, isDown: false };
    },
    storage: (server) => new ServerStore(server, mistake),
    teardown() {},
    capabilities: {
      outage(server) {
        Object.assign(server, { isDown: true, holder: null });
        return () => Object.assign(server, { isDown: false });
      },
    },
  };
}
