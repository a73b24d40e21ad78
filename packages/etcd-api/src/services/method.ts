import type { Role } from '@raft/security';
import type { Backend } from '../backend.js';
import type { Call } from '../grpc/call.js';
import type { Settings } from '../options.js';
import type { Messages, Requests } from '../protocol/messages.js';

/** Throws unless the caller has the role. */
export type Authorize = (role: Role) => void;

export type Method = { readonly role: Role } & (
  | { unary(request: Buffer, authorize: Authorize): Promise<Uint8Array> }
  /** The call ends when the promise settles. */
  | { stream(call: Call): Promise<void> }
);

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
): Method {
  const [decode, encode] = [messages.decoder(requestType), messages.encoder(responseType)];
  return {
    role,
    unary: async (request, authorize) => encode(await handle(decode(request), { bytes: request.length, authorize })),
  };
}
