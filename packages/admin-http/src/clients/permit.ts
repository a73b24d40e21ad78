import { RaftError } from '@raft/base';
import { accessTo } from '@raft/base/client-protocol';
import type { Permit as ClientPermit } from '@raft/client-server';
import type { Credentials, Identities, Identity } from '../access/identify.js';
import { StateCalls } from '../access/state-calls.js';

/** The credentials of a connection. They are checked at every use, because they can be revoked while it is open. */
export class Permit implements ClientPermit {
  readonly calls: StateCalls;
  readonly #first: Identity;
  readonly #identities: Identities;
  readonly #credentials: Credentials;
  /** Wall-clock milliseconds at which the client certificate expires; infinite if it is not the credential. */
  readonly #validUntil: number;

  /** Throws unless the client may read. */
  constructor(identities: Identities, credentials: Credentials, validUntil: number) {
    this.#identities = identities;
    this.#credentials = credentials;
    this.#validUntil = validUntil;
    this.#first = this.#authorize('client connection', 'read');
    this.calls = new StateCalls(identities, this.#first);
  }

  checkRead(): void {
    this.#checkSame(this.#authorize('client connection', 'read'));
  }

  /**
   * Runs `propose` if the client may write, and audits its commands in one record, which has the first error among
   * them. Otherwise calls `deny`.
   */
  write(count: number, propose: () => readonly Promise<unknown>[], deny: (error: unknown) => void): void {
    let identity: Identity;
    try {
      identity = this.#authorize(`client apply (${count} ${count === 1 ? 'command' : 'commands'})`, 'write');
      this.#checkSame(identity);
    } catch (error) {
      return deny(error);
    }
    let isAllowed = false;
    this.#identities.access
      .perform({ ...identity.request, changes: this.calls.collectChanges() }, async () => {
        isAllowed = true;
        const failed = (await Promise.allSettled(propose())).find(({ status }) => status === 'rejected');
        if (failed?.status === 'rejected') throw failed.reason;
      })
      .catch((error: unknown) => {
        if (!isAllowed) deny(error);
      });
  }

  async perform<T>(route: string, subject: string, call: () => Promise<T>): Promise<T> {
    const { role, allowsUsers } = accessTo(route);
    this.checkRead();
    const identity = this.#identities.authorize(this.#credentials, route, role, allowsUsers);
    return this.#identities.perform(identity, call, { subject: subject.trim() });
  }

  #authorize(action: string, role: 'read' | 'write'): Identity {
    if (Date.now() > this.#validUntil) {
      throw new RaftError('RAFT_UNAUTHENTICATED', 'the client certificate has expired; renew it');
    }
    return this.#identities.authorize(this.#credentials, action, role, true);
  }

  /** A reload can give a token to another user. Its open watches still have the former, so the client must connect again. */
  #checkSame({ name, isUser }: Identity): void {
    if (isUser === this.#first.isUser && (!isUser || name === this.#first.name)) return;
    throw new RaftError('RAFT_CONNECTION_FAILED', 'the token now belongs to another user; connect again');
  }
}
