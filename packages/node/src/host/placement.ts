import { workerData } from 'node:worker_threads';
import { RaftError } from '@raft/base';
import { isOwnDiscovery, type JoinAsMember } from '../join-options.js';
import { applicationFileOf, ownModuleAdvice } from '../machines/application-module.js';
import { allOf, isDefinition, isExported, type LoadedMachine, type Machines, mapMachines } from '../machines/source.js';
import { bundlerAdvice, threadFile } from '../thread-file.js';
import { untilLoaded } from './loading.js';
import { Thread, type ThreadOptions } from './thread.js';
import { hasOtherPreloads } from './worker.js';

/**
 * Gives a member its thread. If only the application can load its definitions, as under a test runner, it runs in the
 * application's event loop.
 */
export async function placeMember(
  options: JoinAsMember,
  loaded: Machines<LoadedMachine>,
  common: Omit<ThreadOptions, 'runs'>,
): Promise<Thread> {
  const { thread: wantsThread, storage, transport, discovery } = options;
  const own = {
    ...(storage && { storage }),
    ...(transport && { transport }),
    ...(isOwnDiscovery(discovery) && { discovery }),
  };
  const runHere = (): Thread => new Thread({ ...common, runs: { ...loaded, ...own } });
  if (wantsThread === false) return runHere();
  rejectImportedClass(loaded);
  let why = await obstacleOf(allOf(loaded), wantsThread === true);
  if (why === undefined) {
    const file = threadFile();
    if (file === undefined) throw new RaftError('RAFT_INVALID_CONFIG', bundlerAdvice);
    const locations = await mapMachines(loaded, ({ location }) => location!);
    // A `stateMachine` may depend on the process's preloads, so the first attempt runs them. A preload that cannot run
    // twice, because it opens a port for example, must not prevent the start, so the second attempt omits them.
    for (const runsPreloads of loaded.stateMachine !== undefined && hasOtherPreloads() ? [true, false] : [false]) {
      const thread = new Thread({ ...common, runs: file, locations, runsPreloads });
      await untilLoaded(thread.online(), options).catch(async (error: unknown) => {
        await thread.stop({ graceful: false });
        throw error;
      });
      if (thread.loadError === undefined) return thread;
      await thread.stop({ graceful: false });
      why = thread.loadError.message.replace(/\. If only .*/s, '');
      if (runsPreloads) {
        warn(common, `the member's thread runs without the process's preloads, because it failed with them: ${why}`);
      }
    }
  }
  if (wantsThread === true) throw new RaftError('RAFT_INVALID_CONFIG', `the member cannot run in a thread: ${why}`);
  const message = `the member runs in the application's event loop, where a stall can cost an election or a lock, because ${why}. To choose that, set thread: false`;
  warn(common, message);
  return runHere();
}

/** No thread can load a class, function or instance that is given as a value, whatever runs the application. */
function rejectImportedClass({ stateMachine, machines = {} }: Machines<LoadedMachine>): void {
  const named = Object.entries(machines).map(([name, one]) => [`machines.${name}`, one] as const);
  for (const [option, one] of [['stateMachine', stateMachine] as const, ...named]) {
    if (one === undefined || one.location !== undefined || isDefinition(one.made)) continue;
    const problem = `${option} is not given by URL, so the member would run in the application's event loop, where a stall can cost an election or a lock`;
    const next = `Make the class the default export of a module, and give new URL('./machine.js', import.meta.url). To run the member in this event loop, set thread: false (CHANGELOG.md, 0.15.0, step 6)`;
    throw new RaftError('RAFT_INVALID_CONFIG', `${problem}. ${next}`);
  }
}

function warn({ logger }: Pick<ThreadOptions, 'logger'>, message: string): void {
  if (logger === undefined) process.emitWarning(message, 'RaftThreadWarning');
  else logger.warn({}, message);
}

/** Why a thread must not try to import these state machines; undefined if it may. */
async function obstacleOf(machines: readonly LoadedMachine[], demandsThread: boolean): Promise<string | undefined> {
  for (const { location, made } of machines) {
    if (location === undefined) {
      return `a definition has no \`module\`, or is in the application's entry file. Give it \`module: import.meta.url\`, or give its URL. ${ownModuleAdvice}`;
    }
    const file = await applicationFileOf(location.url);
    // A module may import code that calls `joinCluster` without running it. `thread: true` asserts that this is so.
    if (file === undefined || (demandsThread && (await isExported(location, made)))) continue;
    return `a thread that imports ${location.url} could start the application again, since ${file} uses joinCluster. ${ownModuleAdvice}`;
  }
  return undefined;
}

/**
 * Throws if `joinCluster` is called in a member's thread, which would otherwise start threads without end. That happens
 * if a state machine's module contains the application and `applicationFileOf` has missed it.
 */
export function rejectInMemberThread(): void {
  if (!('hostAliveAt' in Object(workerData))) return;
  const message = `the module of a state machine has called joinCluster in the member's thread, so it contains the application. ${ownModuleAdvice}`;
  throw new RaftError('RAFT_INVALID_CONFIG', message);
}
