import { type Holding, Holdings } from '@raft/base/internal';
import { type Clock, RaftError, type Timer } from '@raft/core';
import type { VirtualTime } from './virtual-time.js';

/** One run of a simulated process, from its start to its stop or crash: its clock, its holdings, and what it can do. */
export class SimulatedProcess implements Clock {
  readonly holdings: Holdings;
  state: 'running' | 'paused' | 'crashed' | 'stopped' = 'running';
  isPartitioned = false;
  /** The callbacks that wait for a change of `state` or `isPartitioned`, in order. */
  readonly #blocked = new Set<() => boolean>();
  readonly #endListeners = new Set<() => void>();

  constructor(readonly time: VirtualTime) {
    const canRun = (): boolean => this.state === 'running';
    this.holdings = new (class extends Holdings {
      override task(holding?: Holding): Disposable {
        const task = super.task(holding);
        const returned = time.handlers.add({ canRun });
        return {
          [Symbol.dispose]() {
            task[Symbol.dispose]();
            returned();
          },
        };
      }
    })();
  }

  now(): number {
    return this.time.now();
  }

  wallNow(): number {
    return this.time.wallNow();
  }

  setTimer(callback: () => void, delayMs: number): Timer {
    let cancelWait: (() => void) | undefined;
    const timer = this.time.setTimer(() => {
      cancelWait = this.whenRunning(callback);
    }, delayMs);
    return {
      cancel() {
        timer.cancel();
        cancelWait?.();
      },
    };
  }

  defer(callback: () => void): void {
    this.time.defer(() => this.whenRunning(callback));
  }

  /** Calls back at once, or after a pause, or never after a crash. Returns the function that cancels this. */
  whenRunning(callback: () => void): () => void {
    return this.#when(() => this.state === 'running' || this.state === 'stopped', callback);
  }

  /** Like `whenRunning`, and also waits for a partition to heal. A process that has stopped waits for nothing. */
  whenConnected(callback: () => void): () => void {
    return this.#when(() => this.isConnected || this.state === 'stopped', callback);
  }

  get isConnected(): boolean {
    return this.state === 'running' && !this.isPartitioned;
  }

  /** Calls back when the process stops or crashes. Returns the function that cancels this. */
  onEnd(listener: () => void): () => void {
    this.#endListeners.add(listener);
    return () => this.#endListeners.delete(listener);
  }

  end(state: 'crashed' | 'stopped'): void {
    this.state = state;
    for (const listener of this.#endListeners) listener();
    this.proceed();
    this.#blocked.clear();
  }

  /** Call after a change of `state` or `isPartitioned`. */
  proceed(): void {
    for (const attempt of this.#blocked) attempt();
  }

  #when(isReady: () => boolean, callback: () => void): () => void {
    const attempt = (): boolean => {
      if (!isReady()) return false;
      this.#blocked.delete(attempt);
      callback();
      return true;
    };
    if (!attempt() && this.state !== 'crashed') this.#blocked.add(attempt);
    return () => this.#blocked.delete(attempt);
  }
}

export function stoppedError(): RaftError {
  return new RaftError('RAFT_STOPPED', 'this process of the test cluster has stopped');
}
