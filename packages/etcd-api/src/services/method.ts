import type { ByteBudget, Gate } from '@raft/core';
import type { Role } from '@raft/security';
import type { Backend } from '../backend.js';
import type { Body } from '../grpc/body.js';
import type { Call } from '../grpc/call.js';
import type { Settings } from '../options.js';
import type { Messages, Requests } from '../protocol/messages.js';

/** What a unary method knows of its call. */
export interface CallInfo {
  /** The size of the request. */
  readonly bytes: number;
  /** Lets a query run when there is room for its answer. */
  readonly gate: Gate;
  /** Throws unless the caller has the role. */
  authorize(role: Role): void;
  /** The connection has no room for a large answer that could not wait at the gate. */
  isOverdrawn(): boolean;
}

export interface UnaryMethod {
  readonly role: Role;
  /** What the decoded request takes on the heap, besides its keys and values. */
  overheadOf?(request: Buffer): number;
  /** Its requests are decoded over several event-loop iterations if they come in a burst, in the order of their arrival. */
  readonly isPaced?: boolean;
  unary(request: Buffer, call: CallInfo): Promise<Body>;
}

/** A streaming call ends when its promise settles. */
export type Method = UnaryMethod | { readonly role: Role; stream(call: Call): Promise<void> };

/** By service and method, such as `KV/Range`. */
export type Methods = Readonly<Record<string, Method>>;

export interface Context {
  readonly backend: Backend;
  readonly messages: Messages;
  readonly settings: Settings;
  readonly budget: ByteBudget;
  /** The watchers and streams of all connections. */
  readonly watchers: { open: number };
}

/** For a method that encodes its response itself. */
export function unaryBody<Name extends keyof Requests>(
  { messages }: Context,
  [role, requestType]: readonly [Role, Name],
  handle: (request: Requests[Name], call: CallInfo) => Promise<Body>,
): UnaryMethod {
  const decode = messages.decoder(requestType);
  return { role, unary: async (request, call) => handle(decode(request), call) };
}

export function unary<Name extends keyof Requests>(
  context: Context,
  [role, requestType, responseType]: readonly [Role, Name, string],
  handle: (request: Requests[Name]) => Promise<object>,
): UnaryMethod {
  const encode = context.messages.encoder(responseType);
  return unaryBody(context, [role, requestType], async (request) => ({ parts: [encode(await handle(request))] }));
}
