import { type CallOptions, RaftError } from '@raft/base';
import { Call, type Calls } from './pending-calls.js';

class Condition extends Call<void> {
  constructor(
    /** Returns true when the condition holds, and throws if it can never hold. */
    readonly check: () => boolean,
    private readonly late: () => RaftError,
    resolve: () => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
  }

  override get errorKey(): object {
    return this.late;
  }

  override timeoutError(): RaftError {
    return this.late();
  }
}

/** Callers that wait for a condition on the consensus state. The conditions are checked after every flush. */
export class Conditions {
  private waiting: Condition[] = [];

  constructor(private readonly calls: Calls) {}

  until(check: () => boolean, late: () => RaftError, timeoutMs: number, options?: CallOptions): Promise<void> {
    return new Promise((resolve, reject) => {
      const condition = new Condition(check, late, resolve, reject);
      if (this.calls.open(condition, timeoutMs, options?.signal) && !this.settle(condition)) {
        this.waiting.push(condition);
      }
    });
  }

  poll(): void {
    if (this.waiting.length === 0) return;
    this.waiting = this.waiting.filter((condition) => !(condition.settled || this.settle(condition)));
  }

  private settle(condition: Condition): boolean {
    try {
      if (!condition.check()) return false;
      this.calls.resolve(condition, undefined);
    } catch (error) {
      this.calls.reject(condition, RaftError.from(error));
    }
    return true;
  }
}
