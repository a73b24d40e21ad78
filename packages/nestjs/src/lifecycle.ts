import { clearTimeout as clearRealTimeout, setTimeout as setRealTimeout } from 'node:timers';
import { Logger } from '@nestjs/common';
import type { DiscoveryService } from '@nestjs/core';
import type { Job } from '@raft/coordination';
import { RaftError } from '@raft/core';
import type { Connection } from './connection.js';
import { handlersOf, type StopHandler } from './handlers.js';
import { connections, owners } from './lock.js';
import { lastOf } from './observables.js';

type Wrapper = ReturnType<DiscoveryService['getProviders']>[number];

const isSingleton = (wrapper: Wrapper): boolean => wrapper.isDependencyTreeStatic() && !wrapper.isTransient;
const prototypeOf = (instance: unknown): object | null => Object.getPrototypeOf(Object(instance));

/** Starts the decorated methods with the application, and stops them and the member with it. */
export class Lifecycle {
  readonly #logger = new Logger('Raft');
  readonly #running: StopHandler[] = [];
  #isPastDrain = false;
  readonly #connection: Connection;
  readonly #discovery: DiscoveryService;

  constructor(connection: Connection, discovery: DiscoveryService) {
    this.#connection = connection;
    this.#discovery = discovery;
    connections.set(connection, (object) => this.#wrappers().some(({ instance }) => instance === object));
  }

  onModuleInit(): void {
    for (const instance of this.#singletons()) owners.set(instance, this.#connection);
  }

  startHandlers(): void {
    const singletons = this.#singletons();
    this.#checkFactories(singletons);
    for (const instance of singletons) {
      for (const { method, kind, description, start } of handlersOf(Object.getPrototypeOf(instance))) {
        if (!this.#connection.handlers[kind]) continue;
        const call = async (argument: unknown): Promise<unknown> => {
          try {
            return await lastOf(Reflect.get(instance, method).call(instance, argument));
          } catch (error) {
            // What the handler uses may be closed by now, which must not cost its job an attempt.
            if (kind === 'workers' && this.#isPastDrain) return (argument as Job<unknown>).snooze(0);
            throw error;
          }
        };
        const log = (error: unknown): void => this.#logger.error(`${description}: ${error}`, Object(error).stack);
        this.#running.push(start(this.#connection.kv, call, log));
      }
    }
  }

  /** The HTTP server closes later, and its requests can still use the map. */
  async stopHandlers(): Promise<void> {
    this.#connection.isShuttingDown = true;
    const { drainMs } = this.#connection.handlers;
    const stopped = Promise.allSettled(this.#running.splice(0).map((stop) => stop(drainMs)));
    await new Promise<void>((resolve) => {
      // The real timer ends the wait even if a test has faked the global one, and does not advance it.
      const timer = setTimeout(resolve, drainMs);
      const realTimer = setRealTimeout(resolve, drainMs);
      void stopped.then(() => {
        clearTimeout(timer);
        clearRealTimeout(realTimer);
        resolve();
      });
    });
    this.#isPastDrain = true;
  }

  async onApplicationShutdown(): Promise<void> {
    await this.#connection.stop();
    connections.delete(this.#connection);
  }

  #wrappers(): Wrapper[] {
    return [...this.#discovery.getProviders(), ...this.#discovery.getControllers()];
  }

  /**
   * Throws for the handlers of factory providers that are not singletons. Nest does not know what such a factory will return,
   * so only a token that is a class, or an instance, reveals them. An instance that is made after the start logs the error.
   */
  #checkFactories(singletons: ReadonlySet<object>): void {
    const handled = [...singletons].flatMap((instance) => handlersOf(Object.getPrototypeOf(instance)));
    const errorFor = (prototype: object | null | undefined): RaftError | undefined => {
      const idle = handlersOf(prototype).find(
        ({ kind, description }) =>
          this.#connection.handlers[kind] && !handled.some((one) => one.description === description),
      );
      if (idle === undefined) return undefined;
      const message = `${prototype?.constructor.name} never handles the ${idle.description}, because its provider is not a singleton`;
      return new RaftError('RAFT_INVALID_CONFIG', `${message}. Give it and its dependencies the default scope`);
    };
    for (const wrapper of this.#wrappers()) {
      if (!wrapper.isFactory || isSingleton(wrapper)) continue;
      const { token } = wrapper;
      const made = wrapper.getStaticTransientInstances().map((host) => prototypeOf(host?.instance));
      for (const prototype of typeof token === 'function' ? [token.prototype, ...made] : made) {
        const error = errorFor(prototype);
        if (error !== undefined) throw error;
      }
      this.#watchFactory(wrapper, errorFor);
    }
  }

  /** Logs the first error that an instance of the factory gives. Nest has no hook for an instance of a request. */
  #watchFactory(wrapper: Wrapper, errorFor: (prototype: object | null) => RaftError | undefined): void {
    const factory = wrapper.metatype as (...dependencies: unknown[]) => unknown;
    wrapper.metatype = async (...dependencies: unknown[]): Promise<unknown> => {
      const instance = await factory(...dependencies);
      const error = errorFor(prototypeOf(instance));
      if (error !== undefined && wrapper.metatype !== factory) {
        wrapper.metatype = factory;
        this.#logger.error(error.message);
      }
      return instance;
    };
  }

  /** Throws for a handler on a class that has an instance per request, because nothing would ever call it. */
  #singletons(): Set<object> {
    const instances = new Set<object>();
    for (const wrapper of this.#wrappers()) {
      const { instance, metatype } = wrapper;
      if (isSingleton(wrapper)) {
        if (typeof instance === 'object' && instance !== null) instances.add(instance);
        continue;
      }
      const [handler] = handlersOf(metatype?.prototype);
      if (handler === undefined) continue;
      const message = `${metatype?.name} handles the ${handler.description}, but is no singleton`;
      throw new RaftError('RAFT_INVALID_CONFIG', `${message}. Give it and its dependencies the default scope`);
    }
    return instances;
  }
}
