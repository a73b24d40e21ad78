import type { DynamicModule, FactoryProvider, ModuleMetadata } from '@nestjs/common';
import { DiscoveryModule, DiscoveryService } from '@nestjs/core';
import { checkLibrary } from '@raft/base/helpers';
import { KvClient } from '@raft/kv';
import { Connection, type RaftModuleOptions } from './connection.js';
import { handlersModule } from './handlers-module.js';
import { RaftHealthIndicator } from './health.js';
import { Lifecycle } from './lifecycle.js';

export interface RaftModuleAsyncOptions extends Pick<ModuleMetadata, 'imports'>, Pick<FactoryProvider, 'inject'> {
  /** Gets the providers that `inject` names. */
  useFactory(...injected: never[]): RaftModuleOptions | Promise<RaftModuleOptions>;
}

/** Joins the cluster before the application starts, and gives every module `KvClient` and `RaftHealthIndicator`. */
// biome-ignore lint/complexity/noStaticOnlyClass: a module of Nest is a class.
export class RaftModule {
  static forRoot(options: RaftModuleOptions): DynamicModule {
    return RaftModule.forRootAsync({ useFactory: () => options });
  }

  static forRootAsync({ imports = [], inject = [], useFactory, ...unknown }: RaftModuleAsyncOptions): DynamicModule {
    if (typeof useFactory !== 'function' || Object.keys(unknown).length > 0) {
      throw new TypeError('RaftModule.forRootAsync takes useFactory, and optionally imports and inject');
    }
    checkLibrary('@nestjs/core', { from: 11, to: 12 }, import.meta.url);
    checkLibrary('rxjs', { from: 7, to: 7 }, import.meta.url);
    const open = async (...injected: never[]): Promise<Connection> => Connection.open(await useFactory(...injected));
    const providers: FactoryProvider[] = [
      { provide: Connection, inject, useFactory: open },
      { provide: KvClient, inject: [Connection], useFactory: ({ kv }: Connection) => kv },
      {
        provide: RaftHealthIndicator,
        inject: [Connection],
        useFactory: (connection: Connection) => new RaftHealthIndicator(connection),
      },
      {
        provide: Lifecycle,
        inject: [Connection, DiscoveryService],
        useFactory: (connection: Connection, discovery: DiscoveryService) => new Lifecycle(connection, discovery),
      },
    ];
    const exports = [KvClient, RaftHealthIndicator, Lifecycle];
    return {
      module: RaftModule,
      global: true,
      imports: [DiscoveryModule, handlersModule(), ...imports],
      providers,
      exports,
    };
  }
}
