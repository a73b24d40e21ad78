import { Rejection } from '../api.js';
import { Refusal } from '../refusal.js';
import { type Txn, type TxnResult, transact } from './txn.js';

/** `crypto.randomUUID` is missing on a page that is served over plain HTTP. */
const newSession = (): string => `console-${crypto.getRandomValues(new BigUint64Array(2)).join('-')}`;

/**
 * The attempts at a write that no condition keeps from being done twice, such as adding a job. They share a session
 * until one has a known outcome, so the cluster applies at most one of them.
 */
export class Once {
  #session = newSession();

  async transact<R>(txn: Txn): Promise<TxnResult<R>> {
    try {
      const result = await transact<R>(txn, this.#session);
      this.#session = newSession();
      return result;
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      const isOfSession = error.code === 'RAFT_SESSION_CONFLICT' || error.code === 'RAFT_SESSION_EXPIRED';
      // A rejection with an index is the outcome that the session has recorded.
      if (isOfSession || error.details.index !== undefined) this.#session = newSession();
      if (!isOfSession) throw error;
      throw new Refusal(
        'Your earlier attempt has reached the cluster, so nothing more was done. Check its result before you repeat this.',
      );
    }
  }
}
