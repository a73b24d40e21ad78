import type { Client } from '@raft/client/carrier';
import { type Logger, RaftError, type RaftEvent } from '@raft/core';
import { Emitter } from '@raft/core/internal';
import type { NodeStatus } from '@raft/wire/client';
import type { ServiceSource } from './api.js';

/** Keeps the member subscribed to the events that this process listens for, across connections. */
export class RemoteEvents {
  readonly #emitter: Emitter;
  /** The subscription of the current connection, as JSON. */
  #subscribed = '[]';
  /** The latest term whose leader the listeners know of. */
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

  /** A connection often ends because of an election, so the event that it missed is derived from the status. */
  follow({ nodeId, clusterId, leader: leaderId, term }: NodeStatus, isFirst: boolean): void {
    if (isFirst) {
      this.#subscribed = '[]';
      this.#subscribe();
    }
    if (leaderId === null || term <= this.#ledTerm) return;
    const data = { leaderId, term, votesReceived: null, votesTotal: null, electionDurationMs: null };
    // The member's own event has more details, and follows its status at once.
    if (this.#subscribed === '[]') this.#ledTerm = term;
    else
      setTimeout(
        () => this.#deliver({ type: 'leader.elected', nodeId, clusterId, timestamp: Date.now(), data }),
        50,
      ).unref();
  }

  /** The connection ends before the member does, so its last event is emitted here. */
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
