import { RaftError } from '@raft/base';
import { type Boot, type Identity, writeIdentity } from '../../disk/identity.js';
import type { NodeContext } from '../context/context.js';

export interface OwnBootParts extends NodeContext {
  /** Called once a raised boot epoch is durable, and so may be announced to the peers. */
  onRaised(): void;
}

/**
 * The stored record of this node's current boot (one run of the process). Its counter, the boot epoch, is raised
 * periodically, so that peers can recognize a copy of the data that was made earlier in the same run.
 */
export class OwnBoot {
  private writing: Promise<void> = Promise.resolve();

  constructor(
    private identity: Identity & { readonly life: Boot },
    private readonly parts: OwnBootParts,
  ) {}

  get name(): string {
    return this.identity.life.name;
  }

  get boot(): number {
    return this.identity.life.boot;
  }

  get previous(): Boot | null {
    return this.identity.previous;
  }

  /** Records that this boot was admitted. `then` runs once that is durable. */
  admitted(then: () => void): void {
    this.write({ ...this.identity, admitted: true }, () => {
      then();
      this.renewLater();
    });
  }

  async stop(): Promise<void> {
    await this.writing;
  }

  private renewLater(): void {
    const { clock, options, onRaised } = this.parts;
    if (options.identityRenewalMs === 0) return;
    clock.setTimer(() => {
      const { name, boot } = this.identity.life;
      this.write({ ...this.identity, life: { name, boot: boot + 1 } }, () => {
        onRaised();
        this.renewLater();
      });
    }, options.identityRenewalMs);
  }

  private write(identity: Identity & { readonly life: Boot }, then: () => void): void {
    const { storage, onFailure } = this.parts;
    this.writing = writeIdentity(storage, identity).then(
      () => {
        this.identity = identity;
        then();
      },
      (error: unknown) => onFailure(RaftError.from(error, 'RAFT_STORAGE_FAILED')),
    );
  }
}
