/** The messages between the application's thread (the *host*) and the thread that `joinCluster` starts. */

import type { MessagePort } from 'node:worker_threads';
import { RaftError, type RaftErrorJson, type StopOptions } from '@raft/base';
import { type MachineCode, realNow } from '@raft/base/internal';
import type { ClientTls } from '@raft/client';
import type { Profile } from '../directory/profile.js';
import type { Hello } from '../local/socket.js';
import type { MachineLocation, Machines } from '../machines/source.js';
import type { MemberSettings } from '../member/sources.js';
import type { MemberSpans } from '../service/tracing.js';

export interface MemberPlan extends MemberSettings {
  readonly hello: Omit<Hello, 'type' | 'canTakeOver'>;
}

/** How the host reaches a cluster on other machines at the moment. */
export interface Route {
  readonly endpoints: readonly string[];
  readonly token: string | undefined;
  readonly tls: ClientTls | undefined;
}

export interface ClientPlan {
  readonly followRestores: boolean | undefined;
}

export interface ThreadData {
  readonly plan: MemberPlan | ClientPlan;
  readonly locations?: Machines<MachineLocation> | undefined;
  /** If the application runs under tsx: a path from which that package can be found. */
  readonly tsx?: string | undefined;
  readonly maxStallMs: number;
  /** The time of the host's last heartbeat. */
  readonly hostAliveAt: SharedTime;
  /** The sum of the delays of the host's late heartbeats. It stays 0 for a member in the host's own event loop. */
  readonly hostBlockedMs: SharedTime;
  /** See `lease-slots.ts`. */
  readonly leaseSlots: BigInt64Array;
  /** A shared counter of the log lines that the host has not read. */
  readonly unreadLines: Int32Array;
}

export type ToThread =
  | { readonly type: 'connect'; readonly port: MessagePort }
  | { readonly type: 'contend' }
  | { readonly type: 'prepare' }
  | { readonly type: 'route'; readonly route: Route }
  | { readonly type: 'describe' }
  | {
      readonly type: 'renew';
      readonly id: string;
      readonly ttlMs: number;
      readonly sentAt: number;
      readonly trustedUntil: SharedTime;
    }
  | { readonly type: 'scan' }
  | { readonly type: 'forget'; readonly id: string }
  /** This process has agreed to take the member over. */
  | { readonly type: 'appointed' }
  | { readonly type: 'hurry' }
  | { readonly type: 'stop'; readonly options: StopOptions };

/** A message with the host's `sharedNow` when it was sent. */
export type Stamped = ToThread & { readonly hostTime?: number };

export type LogLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error';

/** The messages that `unreadLines` counts. */
export type Telemetry =
  | { readonly type: 'log'; readonly level: LogLevel; readonly fields: string; readonly message: string }
  | { readonly type: 'stderr'; readonly line: string }
  | MemberSpans;

export type ToHost =
  | { readonly type: 'online'; readonly code: MachineCode | undefined }
  | { readonly type: 'prepared' | 'serving' | 'servedElsewhere' | 'yielded' | 'stopped' | 'needsRoute' }
  /** A sign of life during a stop. */
  | { readonly type: 'stopping' }
  /** Everything is closed, and the thread exits now. */
  | { readonly type: 'exiting' }
  /** The store has not closed, so the thread may never exit. */
  | { readonly type: 'hung'; readonly error: SentError }
  | { readonly type: 'described'; readonly profile: Profile }
  | { readonly type: 'lost'; readonly id: string; readonly why: string; readonly cause: SentError | undefined }
  | { readonly type: 'unloadable'; readonly error: SentError }
  | Telemetry
  | { readonly type: 'failed'; readonly error: SentError };

/** A serialized error. `postMessage` would drop the code and details of a `RaftError`. */
export interface SentError {
  readonly json: string;
  readonly causeStack: string | undefined;
}

export function sendable(thrown: unknown, messageOf = ({ message }: RaftError) => message): SentError {
  const error = RaftError.from(thrown);
  const fields = { ...error.toJSON(), message: messageOf(error) };
  const causeStack = error.cause instanceof Error ? error.cause.stack : undefined;
  try {
    return { json: JSON.stringify(fields), causeStack };
  } catch {
    return { json: JSON.stringify({ ...fields, details: {} }), causeStack };
  }
}

export function received({ json, causeStack }: SentError): RaftError {
  const error = RaftError.fromJSON(JSON.parse(json) as RaftErrorJson);
  if (causeStack === undefined) return error;
  const cause = Object.assign(new Error(causeStack.split('\n', 1)[0]), { stack: causeStack });
  return Object.defineProperty(error, 'cause', { value: cause, configurable: true, writable: true });
}

/** A value of `sharedNow` in memory that both threads see. */
export type SharedTime = BigInt64Array;

/** How far the host's clock is known to be ahead of this thread's. On Bun and Deno, each thread counts from its own start. */
let hostLeadMs = 0;

/** Monotonic milliseconds by the host's clock. In the thread they may lag, which only shortens the trust in a lease. */
export function sharedNow(): number {
  return realNow() + hostLeadMs;
}

/** Advances `sharedNow` to a time that the host has already seen, if it is behind that. */
export function catchUpWith(hostTime: number): void {
  const leadMs = hostTime - realNow();
  if (leadMs > hostLeadMs) hostLeadMs = leadMs;
}

export function sharedTime(time: number): SharedTime {
  const cell = new BigInt64Array(new SharedArrayBuffer(8));
  setTime(cell, time);
  return cell;
}

export function setTime(cell: SharedTime, time: number): void {
  Atomics.store(cell, 0, BigInt(Math.floor(time)));
}

export function timeOf(cell: SharedTime): number {
  return Number(Atomics.load(cell, 0));
}

/** From this delay on, a heartbeat of the host is late. */
export const lateHeartbeatMs = 100;

/** How long a stop waits for a stalled thread or start: as long as the engine waits for its store to close. */
export const maxStalledSeconds = 30;
