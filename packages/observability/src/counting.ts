import type { Observer } from '@raft/core';
import { type MetricName, metrics } from './catalogue.js';
import type { Instruments, Labels } from './instruments.js';
import type { ObservedNode } from './observed-node.js';

type Count = (value: number, labels?: Labels) => void;

const nothing: Count = () => {};

/** Records the node's counters and histograms, once per batch. Returns a function that stops recording. */
export function countEvents(node: ObservedNode, instruments: Instruments, detailed: boolean): () => void {
  const histogram = (name: MetricName): Count => (detailed ? instruments.histogram(name, metrics[name]) : nothing);
  const counter = (name: MetricName): Count => instruments.counter(name, metrics[name]);
  const stopObserving = node.observe(
    detailed
      ? { ...detailedObserver(histogram, counter), ...roundTripObserver(node, instruments) }
      : plainObserver(counter),
  );
  const stopListening = node.observe(eventObserver(histogram, counter));
  return () => {
    stopObserving();
    stopListening();
  };
}

function plainObserver(counter: (name: MetricName) => Count): Observer {
  const rejected = counter('proposals_rejected_total');
  const reads = counter('reads_total');
  return {
    callsFailed: ({ commands, reason }) => rejected(commands, { reason }),
    readFinished: ({ consistency, error }) => {
      if (error === null) reads(1, { consistency });
    },
  };
}

function detailedObserver(histogram: (name: MetricName) => Count, counter: (name: MetricName) => Count): Observer {
  const plain = plainObserver(counter);
  const sync = histogram('storage_sync_seconds');
  const batchBytes = histogram('storage_batch_bytes');
  const batchEntries = histogram('append_batch_entries');
  const apply = histogram('apply_duration_seconds');
  const operation = histogram('operation_duration_seconds');
  const read = histogram('read_duration_seconds');
  const election = histogram('leader_election_duration_seconds');
  return {
    ...plain,
    written: ({ durationMs, bytes }) => {
      sync(durationMs / 1_000);
      if (bytes > 0) batchBytes(bytes);
    },
    appendSent: ({ entries }) => batchEntries(entries),
    applied: ({ durationMs, isReplay }) => {
      if (!isReplay) apply(durationMs / 1_000);
    },
    callsFinished: ({ durationMs }) => operation(durationMs / 1_000),
    readFinished: (finished) => {
      plain.readFinished?.(finished);
      read(finished.durationMs / 1_000, { consistency: finished.consistency });
    },
    spanBegan: ({ name }) => {
      const startedAt = performance.now();
      return () => {
        if (name === 'election') election((performance.now() - startedAt) / 1_000);
      };
    },
  };
}

/** Keeps a series for each peer only while it is a member, because a fleet can have any number of past members. */
function roundTripObserver(node: ObservedNode, instruments: Instruments): Observer {
  const name = 'replication_rtt_seconds';
  const roundTrip = instruments.histogram(name, metrics[name]);
  const peers = new Set<string>();
  const isMember = (peer: string): boolean => node.clusterInfo().nodes.some(({ id }) => id === peer);
  return {
    appendAcknowledged: ({ peer, roundTripMs }) => {
      // A removed member still acknowledges entries, until it knows of its removal.
      if (!peers.has(peer) && !isMember(peer)) return;
      peers.add(peer);
      roundTrip(roundTripMs / 1_000, { peer });
    },
    happened: ({ type }) => {
      if (type !== 'cluster.updated') return;
      for (const peer of peers) {
        if (isMember(peer)) continue;
        peers.delete(peer);
        instruments.forget?.(name, { peer });
      }
    },
  };
}

/** Records the metrics that come from the node's events. */
function eventObserver(histogram: (name: MetricName) => Count, counter: (name: MetricName) => Count): Observer {
  const leaders = counter('leader_changes_total');
  const changes = counter('config_changes_total');
  const failedSnapshots = counter('snapshots_failed_total');
  const snapshot = histogram('snapshot_duration_seconds');
  return {
    happened: (event) => {
      if (event.type === 'leader.elected') leaders(1);
      else if (event.type === 'cluster.updated') changes(1);
      else if (event.type === 'snapshot.failed') failedSnapshots(1);
      else if (event.type === 'snapshot.completed') snapshot(event.data.durationMs / 1_000);
    },
  };
}
