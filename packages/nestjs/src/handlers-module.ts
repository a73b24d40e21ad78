import type { DynamicModule } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { Lifecycle } from './lifecycle.js';

class RaftHandlersModule {}

/**
 * Runs the handlers only while the whole application is up. Nest starts modules from the farthest import to the root,
 * and destroys them in reverse. A distance below the root's makes this module start last and be destroyed first, while
 * the global `RaftModule` still joins the cluster first and leaves it last.
 */
export function handlersModule(): DynamicModule {
  const useFactory = (lifecycle: Lifecycle, modules: ModulesContainer): object => {
    for (const module of modules.values()) if (module.metatype === RaftHandlersModule) module.distance = -1;
    return {
      onApplicationBootstrap: () => lifecycle.startHandlers(),
      onModuleDestroy: () => lifecycle.stopHandlers(),
    };
  };
  const provider = { provide: 'RaftHandlers', inject: [Lifecycle, ModulesContainer], useFactory };
  return { module: RaftHandlersModule, providers: [provider] };
}
