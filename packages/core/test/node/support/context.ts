import { Emitter } from '@raft/base/internal';
import { defaultTuning, silentLogger } from '../../../src/index.js';
import type { NodeContext } from '../../../src/node/context/context.js';
import { Observers } from '../../../src/node/loop/observers.js';
import { clock } from './clock.js';

type Stubs = { readonly [Name in keyof NodeContext]?: unknown } & { readonly options?: object };

/**
 * The context of node `a`, for a part that is tested alone: default options, the virtual clock, and a failure that throws.
 * The test adds stubs of the replica, storage and transport if the part uses them, and the part's other dependencies.
 */
export function contextWith<Given extends Stubs>({ options, ...given }: Given): NodeContext & Given {
  const observers = new Observers(silentLogger);
  const context = {
    nodeId: 'a',
    options: { ...defaultTuning, ...options },
    clock,
    logger: silentLogger,
    emitter: new Emitter('a', 'test', () => clock.wallNow(), silentLogger, observers),
    observers,
    onFailure: (error: unknown) => {
      throw error;
    },
  };
  // A stub has only the members that the part uses.
  return { ...context, ...given } as NodeContext & Given;
}
