import { type ApplyOptions, type ApplyResult, type CommandSession, RaftError } from '@raft/base';
import type { KvCommand, KvResult } from '../types.js';

type Result = ApplyResult<KvResult>;
type Session = CommandSession<KvCommand, KvResult>;

/** The session shared by all clients of a member. An expired session is replaced without reordering commands. */
export class SharedSession {
  #session: Session | undefined;
  #calls = 0;
  /** The number of calls that were sent and have no response yet. */
  #inFlight = 0;
  /** The calls that wait for the expired session to drain, keyed by call order. */
  #waiting: Map<number, () => void> | null = null;
  readonly #open: () => Session;

  constructor(open: () => Session) {
    this.#open = open;
  }

  /** Whether calls are pending, which a command sent outside the session could overtake. */
  get isBusy(): boolean {
    return this.#inFlight > 0 || this.#waiting !== null;
  }

  apply(command: KvCommand, options?: ApplyOptions): Promise<Result> {
    const place = this.#calls++;
    return new Promise((resolve, reject) => {
      this.#session ??= this.#open();
      // The command may be sent later, or twice, and the caller may change its objects meanwhile.
      const encoded = this.#session.encode?.(command);
      const start = (mayRepeat: boolean): void => {
        if (this.#waiting !== null && options?.urgent !== true) {
          this.#waiting.set(place, () => start(mayRepeat));
          return;
        }
        this.#session ??= this.#open();
        const session = this.#session;
        const onError = (error: unknown): void => {
          const hasExpired = error instanceof RaftError && error.code === 'RAFT_SESSION_EXPIRED';
          if (hasExpired && session === this.#session) this.#replace();
          // Repeat a command once, and only if it certainly had no effect: the new session cannot recognize it as a
          // duplicate.
          if (hasExpired && mayRepeat && !error.indeterminate) start(false);
          else reject(error);
          this.#ended();
        };
        this.#inFlight++;
        session.apply(command, options, encoded).then((result) => {
          resolve(result);
          this.#ended();
        }, onError);
      };
      start(true);
    });
  }

  #replace(): void {
    this.#session = undefined;
    this.#waiting ??= new Map();
  }

  /** Once the expired session has no call in flight, resends the waiting calls in their original order. */
  #ended(): void {
    const waiting = this.#waiting;
    if (--this.#inFlight > 0 || waiting === null) return;
    this.#waiting = null;
    for (const [, start] of [...waiting].sort(([a], [b]) => a - b)) start();
  }
}
