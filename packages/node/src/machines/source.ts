/** Loads the state machines given in the options `stateMachine` and `machines`. */
import { createRequire } from 'node:module';
import { isAbsolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Codec, RaftError, type StateMachine } from '@raft/base';
import type { OptionRules } from '@raft/base/helpers';
import { applicationFileOf, ownModuleAdvice, unlessStuck } from './application-module.js';

type AnyMachine = StateMachine<never, unknown, never, unknown>;

export interface StateMachineParts {
  readonly stateMachine: StateMachine;
  readonly codec?: Codec<unknown>;
  readonly resultCodec?: Codec<unknown>;
}

/** What `defineStateMachine` returns. */
interface Definition {
  readonly module?: string | URL;
  create(): { readonly stateMachine: AnyMachine };
  client?(node: never): unknown;
}

type MachineObject = Definition | AnyMachine | (new () => AnyMachine) | (() => AnyMachine | Promise<AnyMachine>);

/**
 * The result of `defineStateMachine`, a class, a function that returns a state machine, an instance, or the URL of a
 * module whose default export is one of the first three.
 */
export type MachineSource = string | URL | MachineObject;

/** Where another thread finds a state machine. */
export interface MachineLocation {
  readonly url: string;
  /** If true, use the module's only export made by `defineStateMachine`. Otherwise use its default export. */
  readonly isDefinition?: boolean;
}

export interface LoadedMachine extends Omit<StateMachineParts, 'stateMachine'> {
  readonly made: MachineObject;
  /** Undefined if another thread cannot import the state machine. */
  readonly location: MachineLocation | undefined;
}

const usage = 'a class, a function that returns a state machine, or the result of defineStateMachine';

const isUrl = (source: unknown): source is string | URL =>
  source instanceof URL || (typeof source === 'string' && (isAbsolute(source) || URL.canParse(source)));
const urlOf = (source: string | URL): string =>
  typeof source === 'string' && isAbsolute(source) ? pathToFileURL(source).href : String(source);

export const isInstance = (made: unknown): made is AnyMachine =>
  typeof made === 'object' && typeof Object(made).apply === 'function';
export const isDefinition = (made: unknown): made is Definition =>
  typeof made === 'object' && !isInstance(made) && typeof Object(made).create === 'function';

/**
 * Validates an option for `OptionRules`. Returns a description of what is expected, or undefined if the value is valid.
 */
export function sourceProblem(source: unknown): string | undefined {
  if (isUrl(source) || typeof source === 'function' || isDefinition(source) || isInstance(source)) return undefined;
  return "a state machine, or the URL of a module: new URL('./machine.js', import.meta.url)";
}

export function machinesProblem(machines: unknown): string | undefined {
  if (typeof machines !== 'object' || Array.isArray(machines) || sourceProblem(machines) === undefined) {
    return 'an object such as { bank }';
  }
  for (const [name, source] of Object.entries(machines as object)) {
    if (!/^[A-Za-z][\w-]{0,63}$/.test(name) || name in {}) {
      return `an object with names such as 'bank', which '${name}' is not`;
    }
    const problem = sourceProblem(source);
    if (problem !== undefined) return `an object whose '${name}' is ${problem}`;
  }
  return undefined;
}

export function checkOneForm(
  { stateMachine, machines }: Machines<unknown> | Readonly<Record<string, unknown>>,
  rules: Pick<OptionRules, 'error'>,
): void {
  if (!stateMachine || !machines) return;
  throw rules.error('takes either stateMachine, which replaces the map, or machines, which run beside it');
}

async function exportsOf(url: string): Promise<Record<string, unknown>> {
  const module = await import(/* webpackIgnore: true */ /* @vite-ignore */ url);
  // A compiler has turned the module into CommonJS, whose exports Node puts under `default`.
  return module.default?.__esModule === true ? module.default : module;
}

export async function loadAt(location: MachineLocation): Promise<LoadedMachine> {
  const { url } = location;
  const moduleError = (problem: string, cause?: unknown): RaftError =>
    new RaftError('RAFT_INVALID_CONFIG', `stateMachine is ${url}, but ${problem}`, { cause });
  const exported = await exportsOf(url).catch((cause: unknown) => {
    const next =
      'If only a test runner or bundler can load it, import the state machine and give it in place of the URL';
    throw moduleError(`it cannot be loaded: ${RaftError.from(cause).message}. ${next}`, cause);
  });
  const definitions = [...new Set(Object.values(exported))].filter(
    (one) => isDefinition(one) && one.module !== undefined,
  );
  if (location.isDefinition === true && definitions.length !== 1) {
    throw moduleError('it must export exactly one state machine');
  }
  const made = (location.isDefinition === true ? definitions[0] : exported.default) as MachineObject;
  // Reject an exported instance: both threads import the module, so each would construct one.
  if (typeof made !== 'function' && !isDefinition(made)) throw moduleError(`its default export must be ${usage}`);
  const { codec, resultCodec } = exported as Partial<StateMachineParts>;
  return { made, location, ...(codec && { codec }), ...(resultCodec && { resultCodec }) };
}

/** Loads a state machine in the application's thread, and finds out where the member's thread can import it. */
export async function loadMachine(source: MachineSource): Promise<LoadedMachine> {
  if (isUrl(source)) return loadUrl(urlOf(source));
  if (!isDefinition(source) || source.module === undefined) return { made: source, location: undefined };
  const url = urlOf(source.module);
  // The module may be the entry file, as in a bundle. Importing that in the thread would run the application twice.
  const isEntry = process.argv[1] !== undefined && url === pathToFileURL(resolveEntry(process.argv[1])).href;
  return { made: source, location: isEntry ? undefined : { url, isDefinition: true } };
}

async function loadUrl(url: string): Promise<LoadedMachine> {
  if ((await applicationFileOf(url)) === undefined) return loadAt({ url });
  const loaded = await unlessStuck(loadAt({ url }));
  if (loaded !== undefined) return loaded;
  const message = `the module ${url} of a state machine contains the application, and does not finish loading before joinCluster does. ${ownModuleAdvice}`;
  throw new RaftError('RAFT_INVALID_CONFIG', message);
}

/** Whether the module has been run to its end in this thread, and exports its state machine. */
export async function isExported({ url }: MachineLocation, made: unknown): Promise<boolean> {
  const exported = (await unlessStuck(exportsOf(url).catch(() => undefined))) ?? {};
  return [exported, Object(exported.default)].flatMap(Object.values).includes(made);
}

function resolveEntry(path: string): string {
  try {
    return createRequire(path).resolve(path);
  } catch {
    return path;
  }
}

/** The codec of a state machine. A class is not instantiated for this, because its constructor may open files. */
export function codecOf({ made, codec }: LoadedMachine): Codec<unknown> | undefined {
  return isDefinition(made) ? (made.create() as StateMachineParts).codec : codec;
}

export async function instantiate({ made, codec, resultCodec }: LoadedMachine): Promise<StateMachineParts> {
  if (isDefinition(made)) return made.create() as StateMachineParts;
  if (isInstance(made)) return { stateMachine: made as StateMachine };
  const isClass = typeof made.prototype?.apply === 'function' || /^class\b/.test(String(made));
  const stateMachine = await (isClass ? Reflect.construct(made, []) : Reflect.apply(made, undefined, []));
  if (typeof stateMachine?.apply !== 'function') {
    throw new RaftError('RAFT_INVALID_CONFIG', `a state machine or its default export must be ${usage}`);
  }
  return { stateMachine, ...(codec && { codec }), ...(resultCodec && { resultCodec }) };
}

/** What a member runs: one state machine in place of the map, or any number beside it. */
export interface Machines<T> {
  readonly stateMachine?: T | undefined;
  readonly machines?: Readonly<Record<string, T>> | undefined;
}

export async function mapMachines<A, B>(
  { stateMachine, machines }: Machines<A>,
  change: (machine: A) => B | Promise<B>,
): Promise<Machines<B>> {
  const changed: Record<string, B> = {};
  for (const [name, machine] of Object.entries(machines ?? {})) changed[name] = await change(machine);
  return { stateMachine: stateMachine === undefined ? undefined : await change(stateMachine), machines: changed };
}

export function allOf<T>({ stateMachine, machines = {} }: Machines<T>): T[] {
  return stateMachine === undefined ? Object.values(machines) : [stateMachine];
}
