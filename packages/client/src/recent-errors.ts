import type { RaftError } from '@raft/base';
import { realNow } from '@raft/base/helpers';

/** An error is reused for at most this long, so that its stack trace names a recent caller. */
const keptMs = 10;

/**
 * Lets calls that fail for one reason within a moment share an error. Creating an error costs more CPU time than a write
 * that succeeds, so under a flood the rejections would otherwise leave no time to serve anyone.
 */
export class RecentErrors {
  readonly #errors = new Map<string, RaftError>();
  #until = 0;

  /** `reason` must tell apart all errors on which a caller would act differently. */
  of(reason: string, create: () => RaftError): RaftError {
    const now = realNow();
    if (now >= this.#until) {
      this.#errors.clear();
      this.#until = now + keptMs;
    }
    const error = this.#errors.get(reason) ?? create();
    this.#errors.set(reason, error);
    return error;
  }
}
