import { RaftError } from '@raft/core';
import { isOwnDiscovery, type JoinAsMember } from '../join-options.js';
import { allOf, type LoadedMachine, type Machines, mapMachines } from '../machines/source.js';
import { Thread, type ThreadOptions } from './thread.js';
import { bundlerAdvice, threadFile } from './thread-file.js';

/**
 * Gives a member its thread. If only the application can load its state machines, it runs in the application's event
 * loop.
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
  let why =
    'a state machine is given as an object. Add `module: import.meta.url` to its definition, in a module of its own, or give its URL';
  if (allOf(loaded).every(({ location }) => location !== undefined)) {
    const file = threadFile();
    if (file === undefined) throw new RaftError('RAFT_INVALID_CONFIG', bundlerAdvice);
    const thread = new Thread({
      ...common,
      runs: file,
      locations: await mapMachines(loaded, ({ location }) => location!),
    });
    await thread.online();
    if (thread.loadError === undefined) return thread;
    await thread.stop({ graceful: false });
    why = thread.loadError.message.replace(/\. If only .*/s, '');
  }
  if (wantsThread === true) throw new RaftError('RAFT_INVALID_CONFIG', `the member cannot run in a thread: ${why}`);
  const message = `the member runs in the application's event loop, where a stall can cost an election or a lock, because ${why}. To choose that, set thread: false`;
  if (common.logger === undefined) process.emitWarning(message, 'RaftThreadWarning');
  else common.logger.warn({}, message);
  return runHere();
}
