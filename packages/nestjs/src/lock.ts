import { AsyncLocalStorage } from 'node:async_hooks';
import { type Held, type LockOptions, withLock } from '@raft/coordination';
import { RaftError } from '@raft/core';
import type { Connection, Kv } from './connection.js';
import { checkTarget } from './handlers.js';
import { completed } from './observables.js';

/** What Nest's `reflect-metadata` adds to `Reflect`. */
interface Metadata {
  getOwnMetadataKeys?(target: object): unknown[];
  getOwnMetadata(key: unknown, target: object): unknown;
  defineMetadata(key: unknown, value: unknown, target: object): void;
}

const current = new AsyncLocalStorage<Held>();

/** The applications of this process that have not shut down, each with a test of whether it provides an object. */
export const connections: Map<Connection, (instance: object) => boolean> = new Map();
/** The application of each provider and controller that exists once. */
export const owners: WeakMap<object, Connection> = new WeakMap();

/** A testing module that was only compiled gets no `onModuleInit`, so `owners` lacks its objects. Nor is it shut down. */
function findOwner(instance: object): Connection | undefined {
  return [...connections].findLast(([, provides]) => connections.size === 1 || provides(instance))?.[0];
}

function kvOf(instance: object): Kv {
  const connection = owners.get(instance) ?? findOwner(instance);
  if (connection !== undefined) return connection.kv;
  const cause =
    connections.size === 0
      ? 'no application with RaftModule is running. Import RaftModule.forRoot() in the root module'
      : 'several applications are running, and this object is a singleton of none. Call withLock with an injected KvClient';
  throw new RaftError('RAFT_NOT_STARTED', `@RaftLock has no cluster: ${cause}`);
}

/**
 * Runs each call of the method under a lock of the cluster, so the method returns a promise. `name` may be a function of the
 * method's arguments. Not reentrant. Like `withLock`, it rejects if the lock may have been lost while the method ran.
 */
export function RaftLock(name: string | ((...args: never[]) => string), options: LockOptions = {}): MethodDecorator {
  return (prototype, _, descriptor: PropertyDescriptor) => {
    checkTarget('RaftLock', prototype, descriptor);
    const method: (...args: unknown[]) => unknown = descriptor.value;
    async function locked(this: object, ...args: never[]): Promise<unknown> {
      const run = (held: Held): unknown => current.run(held, () => completed(method.apply(this, args)));
      return withLock(kvOf(this), typeof name === 'function' ? name(...args) : name, run, options);
    }
    // Decorators such as @Get keep their settings on the function.
    const metadata = Reflect as unknown as Metadata;
    for (const key of metadata.getOwnMetadataKeys?.(method) ?? []) {
      metadata.defineMetadata(key, metadata.getOwnMetadata(key, method), locked);
    }
    descriptor.value = Object.defineProperty(locked, 'name', { value: method.name });
  };
}

/** The lock of the innermost `@RaftLock` method that is running: its `signal`, `token` and `guard`. Throws outside of one. */
export function currentLock(): Held {
  const held = current.getStore();
  if (held !== undefined) return held;
  throw new RaftError('RAFT_VALIDATION', 'currentLock() was called outside a method with @RaftLock');
}
