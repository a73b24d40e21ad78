/** Reads the module that the option `stateMachine` names. */
import { type Codec, RaftError, type StateMachine } from '@raft/core';

export interface StateMachineParts {
  readonly stateMachine: StateMachine;
  readonly codec?: Codec<unknown>;
  readonly resultCodec?: Codec<unknown>;
}

interface Module extends Omit<StateMachineParts, 'stateMachine'> {
  readonly default: { create(): StateMachineParts } | (new () => StateMachine) | (() => StateMachine);
}

const usage =
  'its default export must be a class, a function that returns a state machine, or the result of defineStateMachine';

async function moduleAt(url: string): Promise<Module> {
  let module: Partial<Module>;
  try {
    module = await import(/* webpackIgnore: true */ /* @vite-ignore */ url);
  } catch (cause) {
    throw invalid(url, `it cannot be loaded: ${RaftError.from(cause).message}`, cause);
  }
  // An instance is not accepted, because a start that loses the race for the store needs a new one for its next attempt.
  if (typeof module.default !== 'function' && typeof module.default?.create !== 'function') throw invalid(url, usage);
  return module as Module;
}

/** A new instance, for the member's thread. */
export async function loadStateMachine(url: string): Promise<StateMachineParts> {
  const { default: made, codec, resultCodec } = await moduleAt(url);
  if (typeof made !== 'function') return made.create();
  const isClass = typeof made.prototype?.apply === 'function' || /^class\b/.test(String(made));
  const stateMachine = await (isClass ? Reflect.construct(made, []) : Reflect.apply(made, undefined, []));
  if (typeof stateMachine?.apply !== 'function') throw invalid(url, usage);
  return { stateMachine, ...(codec && { codec }), ...(resultCodec && { resultCodec }) };
}

/** For the application's thread, in which no class is instantiated: its constructor may open files. */
export async function loadCodec(url: string): Promise<Codec<unknown> | undefined> {
  const { default: made, codec } = await moduleAt(url);
  return typeof made === 'function' ? codec : made.create().codec;
}

function invalid(url: string, problem: string, cause?: unknown): RaftError {
  return new RaftError('RAFT_INVALID_CONFIG', `stateMachine is ${url}, but ${problem}`, { cause });
}
