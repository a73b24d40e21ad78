import {
  type ApplyOptions,
  type ApplyResult,
  type ClientSession,
  RaftError,
  type RaftNode,
  type ReadOptions,
  type ReadResult,
} from '@raft/core';
import { commandProblem } from '../checks/commands.js';
import type { Version2Command, WireQuery } from '../protocol.js';
import type { KvAnswer, KvCommand, KvQuery, KvResult } from '../types.js';

type Member = RaftNode<KvCommand, KvResult, KvQuery, KvAnswer>;

/** What the client needs of a `RaftNode` whose state machine is a `KvStateMachine`, or of a connection from `@raft/client`. */
export type KvNode = Pick<Member, 'apply' | 'applyMany' | 'read'> & Partial<Pick<Member, 'watch' | 'session'>>;

/** One session per node, however many clients use it: each open session costs every member memory. */
const sessions = new WeakMap<KvNode, ClientSession<KvCommand, KvResult>>();

export function checked<C>(command: C): C {
  const problem = commandProblem(command);
  if (problem === undefined) return command;
  throw notProposed(problem);
}

export function notProposed(problem: string): RaftError {
  return new RaftError('RAFT_INVALID_COMMAND', `the command was not proposed: ${problem}`);
}

/** Applies a command once, also across a change of leader. A node without `session` does that by itself. */
export async function applyOnce<R>(
  node: KvNode,
  command: Version2Command,
  options: ApplyOptions | undefined,
): Promise<ApplyResult<R>> {
  // The node's types name only the commands that users send themselves.
  const sent = checked<unknown>(command) as KvCommand;
  try {
    const isOurs = node.session !== undefined && options?.session === undefined;
    const result: ApplyResult<unknown> = await (isOurs
      ? applyInSession(node, sent, options)
      : node.apply(sent, options));
    return result as ApplyResult<R>;
  } catch (error) {
    const reason =
      error instanceof RaftError ? (error.details.reason as Record<string, unknown> | undefined) : undefined;
    throw reason?.code === 'LEASE_EXPIRED' ? leaseExpired(String(reason.lease), error) : error;
  }
}

async function applyInSession(
  node: KvNode,
  command: KvCommand,
  options: ApplyOptions | undefined,
  mayRepeat = true,
): Promise<ApplyResult<KvResult>> {
  const session = sessions.get(node) ?? node.session!();
  sessions.set(node, session);
  try {
    return await session.apply(command, options);
  } catch (error) {
    if (!(error instanceof RaftError) || error.code !== 'RAFT_SESSION_EXPIRED') throw error;
    if (sessions.get(node) === session) sessions.delete(node);
    if (error.indeterminate || !mayRepeat) throw error;
    return applyInSession(node, command, options, false);
  }
}

/** Reads, and makes sure that the node has reached the query's revision. */
export async function query<A>(node: KvNode, asked: WireQuery, options?: ReadOptions): Promise<ReadResult<A>> {
  const revision = 'revision' in asked ? asked.revision : undefined;
  const mayBeStale = options?.consistency === 'local' || options?.consistency === 'bounded';
  const waits = revision !== undefined && mayBeStale && revision > (options.minIndex ?? 0);
  const result: ReadResult<unknown> = await node.read(
    asked as KvQuery,
    waits ? { ...options, minIndex: revision } : options,
  );
  if (revision === undefined || revision <= result.index) return result as ReadResult<A>;
  throw new RaftError('RAFT_INVALID_COMMAND', `revision ${revision} is in the future: the latest is ${result.index}`);
}

export function leaseExpired(lease: string, cause?: unknown): RaftError {
  const message = `lease ${lease} has expired or was revoked; nothing was changed. Grant a new one`;
  return new RaftError('RAFT_LEASE_EXPIRED', message, { cause, details: { lease } });
}
