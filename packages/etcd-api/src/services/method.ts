import type { Pacer } from '@raft/core';
import type { Role } from '@raft/security';
import type { Backend } from '../backend.js';
import type { Call } from '../grpc/call.js';
import type { Settings } from '../options.js';
import type { Messages, Requests } from '../protocol/messages.js';

/** Throws unless the caller has the role. */
export type Authorize = (role: Role) => void;

interface UnaryMethod {
  readonly role: Role;
  unary(request: Buffer, authorize: Authorize): Promise<Uint8Array>;
}

/** A streaming call ends when its promise settles. */
export type Method = UnaryMethod | { readonly role: Role; stream(call: Call): Promise<void> };

/** By service and method, such as `KV/Range`. */
export type Methods = Readonly<Record<string, Method>>;

export interface Context {
  readonly backend: Backend;
  readonly messages: Messages;
  readonly settings: Settings;
}

export function unary<Name extends keyof Requests>(
  { messages }: Context,
  [role, requestType, responseType]: readonly [Role, Name, string],
  handle: (request: Requests[Name], call: { readonly bytes: number; readonly authorize: Authorize }) => Promise<object>,
): UnaryMethod {
  const [decode, encode] = [messages.decoder(requestType), messages.encoder(responseType)];
  return {
    role,
    unary: async (request, authorize) => encode(await handle(decode(request), { bytes: request.length, authorize })),
  };
}

/** Decodes and proposes a burst of requests over several event-loop iterations, in the order of their arrival. */
export function paced(pacer: Pacer, method: UnaryMethod): UnaryMethod {
  return { role: method.role, unary: (request, authorize) => pacer.start(() => method.unary(request, authorize)) };
}
