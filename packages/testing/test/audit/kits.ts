import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type DiscoveredNode,
  type Discovery,
  MemoryNetwork,
  type Message,
  memoryTransport,
  type Transport,
  type TransportContext,
} from '@raft/core';
import { pause, type RegistryBackend, registryDiscovery } from '@raft/core/discovery';
import { discoveryConformance } from '@raft/testing/discovery';
import { storageConformance, storageKillTest, storageSyncTest, type TestRunner } from '@raft/testing/storage';
import { transportConformance } from '@raft/testing/transport';
import { type FileMistake, fileStore } from './file-store.js';
import { httpTransport } from './http-transport.js';
import { changedStore, type StoreChange } from './memory-store.js';
import { type ServerMistake, serverSubject } from './server-store.js';

interface Run {
  /** False: the same part without its mistake. */
  readonly isFaulty: boolean;
  readonly patienceMs: number;
  /** The bundle of child.ts. */
  readonly script: string;
}

/** Defines the tests of a kit for one part. */
export type Kit = (runner: TestRunner, run: Run) => void;

function outage({ server }: { readonly server: { isDown: boolean } }): () => void {
  server.isDown = true;
  return () => {
    server.isDown = false;
  };
}

export function store(change: StoreChange): Kit {
  return (runner, { isFaulty, patienceMs }) => {
    const setup = (server = { isDown: false }) => ({
      server,
      store: changedStore(isFaulty ? change : undefined, server),
    });
    const subject = { name: 'a store', setup, storage: (place) => place.store, teardown() {} };
    storageConformance({ ...subject, capabilities: { outage }, timeoutMs: patienceMs }, runner);
  };
}

export function server(mistake: ServerMistake): Kit {
  return (runner, { isFaulty }) => storageConformance(serverSubject(isFaulty ? mistake : undefined), runner);
}

export function file(fault: FileMistake): Kit {
  return (runner, { isFaulty, script }) => {
    const mistake = isFaulty ? fault : undefined;
    const subject = {
      name: 'a file',
      setup: () => mkdtempSync(join(tmpdir(), 'raft-audit-')),
      storage: (directory: string) => fileStore(directory, mistake),
      teardown: (directory: string) => rmSync(directory, { recursive: true }),
      capabilities: {
        child: (directory: string) => ({ script, args: [directory, mistake ?? ''] }),
        tornWrites: (directory: string) => ({ directory, log: /^log$/ }),
      },
    };
    storageConformance(subject, runner);
    storageKillTest(subject, { kills: 4, seed: 1 }, runner);
    storageSyncTest(subject, runner);
  };
}

/** `shared` is the state of a broker: one map for all transports of a test. */
export function transport(change: (sound: Transport, shared: Map<unknown, unknown>) => Partial<Transport>): Kit {
  return (runner, { isFaulty, patienceMs }) => {
    const setup = (network = new MemoryNetwork(), shared = new Map()) => ({
      create({ port }) {
        const sound = memoryTransport({ network, port });
        return { ...sound, ...(isFaulty && change(sound, shared)) };
      },
    });
    transportConformance({ name: 'a transport', setup, patienceMs }, runner);
  };
}

export function context(
  change: (sound: TransportContext, shared: Map<unknown, unknown>) => Partial<TransportContext>,
): Kit {
  return transport((sound, shared) => ({ start: (given) => sound.start({ ...given, ...change(given, shared) }) }));
}

/** A transport whose encoding passes every value of a message through `replace`. */
export function encoding(replace: (value: unknown, key: string) => unknown): Kit {
  const encode = (given: unknown, key = ''): unknown => {
    const value = replace(given, key);
    if (Array.isArray(value)) return value.map((item) => encode(item));
    if (value?.constructor !== Object) return value;
    return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, encode(field, name)]));
  };
  return transport((sound) => ({ send: (to, message) => sound.send(to, encode(message) as Message) }));
}

export const retryingHttp: Kit = (runner, { isFaulty }) => {
  const create = ({ port }) => httpTransport(port, isFaulty ? 5 : 1);
  transportConformance({ name: 'HTTP', setup: () => ({ create }) }, runner);
};

interface Registry {
  readonly nodes: Map<string, DiscoveredNode>;
  isDown: boolean;
  record: string | null;
}

function backendOf(server: Registry): RegistryBackend {
  let ownId = '';
  const reach = (): Registry => {
    if (server.isDown) throw new Error('no connection');
    return server;
  };
  return {
    async put(self) {
      ownId = self.id;
      reach().nodes.set(self.id, self);
    },
    remove: async () => void reach().nodes.delete(ownId),
    async view(signal, after) {
      if (after !== undefined) await pause(5, signal);
      return { nodes: [...reach().nodes.values()], position: 'latest' };
    },
    async close() {},
    bootstrapRecord: {
      name: 'the record',
      read: async () => reach().record,
      async write(uuid) {
        reach().record = uuid;
      },
    },
  };
}

export function backend(
  change: (sound: RegistryBackend, server: Registry) => Partial<RegistryBackend>,
  changeDiscovery?: (sound: Discovery) => Partial<Discovery>,
): Kit {
  return (runner, { isFaulty, patienceMs }) => {
    const setup = (server: Registry = { nodes: new Map(), isDown: false, record: null }) => ({
      server,
      create() {
        const sound = backendOf(server);
        const made = registryDiscovery({ ...sound, ...(isFaulty && change(sound, server)) }, { name: 'a registry' });
        const methods = {
          getNodes: made.getNodes.bind(made),
          watch: made.watch.bind(made),
          start: made.start.bind(made),
        };
        return Object.assign(made, isFaulty && changeDiscovery?.(methods));
      },
    });
    discoveryConformance({ name: 'a registry', setup, outage, ttlMs: 20, patienceMs }, runner);
  };
}

export const discovery = (change: (sound: Discovery) => Partial<Discovery>): Kit => backend(() => ({}), change);

/** A backend that passes each list through `change`. */
export function listing(change: (nodes: readonly DiscoveredNode[]) => DiscoveredNode[]): Kit {
  return backend((sound) => ({
    view: (...args) => sound.view(...args).then((view) => ({ ...view, nodes: change(view.nodes) })),
  }));
}
