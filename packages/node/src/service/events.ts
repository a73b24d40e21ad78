import { type Logger, RaftError, type RaftEvent } from '@raft/base';
import type { NodeStatus } from '@raft/base/client-protocol';
import { Emitter, setTimer } from '@raft/base/internal';
import type { Client } from '@raft/client/carrier';
import type { ServiceSource } from './api.js';

/** Keeps the member subscribed to the events that this process listens for, across connections. */
export class RemoteEvents {
  readonly #emitter: Emitter;
  /** The subscription of the current connection, as JSON. */
  #subscribed = '[]';
  /** The latest term whose leader was announced to the listeners, or was known before they subscribed. */
  #ledTerm = 0;
  readonly #client: Client;
  readonly #logger: Logger;

  constructor(client: Client, logger: Logger) {
    this.#client = client;
    this.#logger = logger;
    const { nodeId, clusterId } = client.service.lastStatus!;
    this.#emitter = new Emitter(nodeId, clusterId, Date.now, logger, { current: null });
    client.service.onEvent = (event) => this.#deliver(event);
  }

  readonly listen: ServiceSource['listen'] = (how, type, listener) => {
    if (how === 'off') this.#emitter.off(type, listener);
    else this.#emitter.on(type, listener, how === 'once');
    this.#subscribe();
  };

  readonly events: ServiceSource['events'] = () => {
    const stream = this.#emitter.stream();
    this.#subscribe();
    return stream;
  };

  /**
   * Derives `leader.elected` from a status, because an election often breaks the connection and the event is then lost.
   */
  follow({ nodeId, clusterId, leader: leaderId, term }: NodeStatus, isFirst: boolean): void {
    if (isFirst) {
      this.#subscribed = '[]';
      this.#subscribe();
    }
    if (leaderId === null || term <= this.#ledTerm) return;
    const data = { leaderId, term, votesReceived: null, votesTotal: null, electionDurationMs: null };
    // Wait briefly for the member's own event, which follows its status and has more details.
    if (this.#subscribed === '[]') this.#ledTerm = term;
    else setTimer(() => this.#deliver({ type: 'leader.elected', nodeId, clusterId, timestamp: Date.now(), data }), 50);
  }

  /** Emits the final event locally, because the connection closes before the member could send it. */
  close(failure: RaftError | null): void {
    const { nodeId } = this.#client.service.lastStatus!;
    if (failure === null) this.#emitter.emit('node.stopped', {});
    else this.#emitter.emit('node.failed', { nodeId, error: failure.message });
    this.#emitter.close();
  }

  #deliver(event: RaftEvent): void {
    if (event.type === 'leader.elected') {
      if (event.data.term <= this.#ledTerm) return;
      this.#ledTerm = event.data.term;
    }
    this.#emitter.deliver(event);
    this.#subscribe();
  }

  #subscribe(): void {
    const { service, holdings } = this.#client;
    const { wanted } = this.#emitter;
    if (JSON.stringify(wanted) === this.#subscribed || service.status === null || holdings.hasEnded) return;
    this.#subscribed = JSON.stringify(wanted);
    service.call('events', [wanted], {}).catch((error: unknown) => {
      if (!holdings.hasEnded) this.#logger.warn({}, `listeners get no events: ${RaftError.from(error).message}`);
    });
  }
}
