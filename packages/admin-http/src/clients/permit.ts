import type { Permit as ClientPermit } from '@raft/client-server';
import { RaftError } from '@raft/core';
import type { AccessControl, AccessRequest } from '@raft/security';

export type Credentials = Pick<AccessRequest, 'token' | 'address' | 'certificate'>;

/** The credentials of a connection. They are checked at every use, because they can be revoked while it is open. */
export class Permit implements ClientPermit {
  constructor(
    private readonly access: AccessControl | undefined,
    private readonly credentials: Credentials,
    /** Wall-clock milliseconds at which the client certificate expires; infinite if it is not the credential. */
    private readonly validUntil: number,
  ) {}

  /** Throws unless the client may read. */
  checkRead(): void {
    this.access?.authorize(this.request('client connection', 'read'));
  }

  /**
   * Runs `propose` if the client may write, and audits its commands in one record, which has the first error among
   * them. Otherwise calls `deny`.
   */
  write(count: number, propose: () => readonly Promise<unknown>[], deny: (error: unknown) => void): void {
    if (this.access === undefined) return void propose();
    const action = `client apply (${count} ${count === 1 ? 'command' : 'commands'})`;
    let isAllowed = false;
    this.access
      .perform(this.request(action, 'write'), () => {
        isAllowed = true;
        return Promise.all(propose());
      })
      .catch((error: unknown) => {
        if (!isAllowed) deny(error);
      });
  }

  private request(action: string, role: 'read' | 'write'): AccessRequest {
    if (Date.now() > this.validUntil) {
      throw new RaftError('RAFT_UNAUTHENTICATED', 'the client certificate has expired; renew it');
    }
    return { action, role, ...this.credentials };
  }
}
