import type { IncomingMessage } from 'node:http';
import type { AccessControl, AccessRole as Role, ServedNode } from '@raft/base';
import { type ApplyOptions, RaftError, type WatchOptions } from '@raft/base';
import { callerOf, credentialsOf, validUntilOf } from '../http/caller.js';
import { Identities, type Identity } from './identify.js';
import { StateCalls } from './state-calls.js';

/** @internal What a request needs. `allowsUsers`: it reaches the state only through the node that it is given. */
export interface Need {
  readonly action: string;
  readonly role: Role;
  readonly allowsUsers: boolean;
}

/** @internal The node as one caller may use it. */
export type AdmittedNode = Pick<StateCalls, 'apply' | 'read' | 'watch'> & {
  applyMany(commands: readonly unknown[], options?: ApplyOptions): Promise<PromiseSettledResult<unknown>[]>;
};

/**
 * Applies the credentials, permissions and audit log of the admin API to the requests of another HTTP server of the same process. The
 * function rejects with what `AccessControl.authorize` throws.
 * @internal
 */
export function admitter(
  node: ServedNode,
  access: AccessControl,
): (message: IncomingMessage, need: Need) => Promise<AdmittedNode> {
  const identities = new Identities(node, access);
  return async (message, { action, role, allowsUsers }) => {
    const headers = new Headers();
    for (const name of ['authorization', 'x-api-key']) {
      if (message.headers[name]) headers.set(name, String(message.headers[name]));
    }
    const credentials = credentialsOf(headers, callerOf(message));
    const validUntil = validUntilOf(credentials, message);
    await identities.prepare(credentials);
    const first = identities.authorize(credentials, action, role, allowsUsers);
    const calls = new StateCalls(identities, first);

    /** A credential can be revoked, expire or go to another user while a request lasts. */
    const again = (needed: Role): Identity => {
      const now = identities.authorize(credentials, action, needed, allowsUsers);
      if (Date.now() <= validUntil && now.name === first.name && now.isUser === first.isUser) return now;
      throw new RaftError('RAFT_UNAUTHENTICATED', 'the credentials have expired or changed; send the request again');
    };
    const audited = async <T>(write: () => Promise<T>): Promise<T> =>
      access.perform({ ...again('write').request, changes: calls.collectChanges() }, write);

    return {
      apply: (command, options) => audited(() => calls.apply(command, options)),
      applyMany: (commands, options) =>
        audited(() => Promise.allSettled(commands.map((one) => calls.apply(one, options)))),
      read: (query, options) => calls.read(query, options),
      async *watch(query: unknown, options?: WatchOptions) {
        for await (const batch of calls.watch(query, options)) {
          again('read');
          yield batch;
        }
      },
    };
  };
}
