import type { RecordedEvent, Recording } from './recorder.js';
import type { TimelineEntry } from './types.js';
import { duration, listed } from './words.js';

/** Members that do the same within this time share a sentence. */
const togetherMs = 10_000;
const maxEntries = 100;

interface Fact extends Omit<TimelineEntry, 'text'> {
  readonly subjects: string[];
  readonly predicate: string;
  /** Facts with one key are the same fact, seen by several members. */
  readonly key?: string;
}

type Elected = Extract<RecordedEvent, { readonly type: 'leader.elected' }>;
type HealthChanged = Extract<RecordedEvent, { readonly type: `health.${'degraded' | 'unhealthy' | 'healthy'}` }>;

/** The events of all members as sentences, newest first. */
export function timelineOf(recordings: readonly Pick<Recording, 'events'>[]): readonly TimelineEntry[] {
  const all = recordings.flatMap(({ events }) => events);
  const facts = recordings
    .flatMap(({ events }) => events.flatMap((event, i) => factOf(event, events.slice(0, i), all) ?? []))
    .sort((a, b) => a.at - b.at);
  const merged: Fact[] = [];
  for (const fact of facts) {
    if (fact.key !== undefined && merged.some(({ key }) => key === fact.key)) continue;
    const same = merged.findLast(({ predicate, at }) => predicate === fact.predicate && fact.at - at < togetherMs);
    if (same === undefined || fact.key !== undefined) merged.push(fact);
    else same.subjects.push(...fact.subjects.filter((id) => !same.subjects.includes(id)));
  }
  return merged
    .slice(-maxEntries)
    .reverse()
    .map(({ at, kind, subjects, predicate }) => ({ at, kind, text: sentenceOf(subjects, predicate) }));
}

/** Every predicate is in the past tense, where only "was" has a plural. */
function sentenceOf(subjects: readonly string[], predicate: string): string {
  return `${listed(subjects.toSorted())} ${subjects.length > 1 ? predicate.replace(/^was /, 'were ') : predicate}`;
}

/** `before`: the earlier events of the same member. */
function factOf(event: RecordedEvent, before: readonly RecordedEvent[], all: readonly RecordedEvent[]): Fact | null {
  const fact = (kind: Fact['kind'], predicate: string, subject = event.nodeId): Fact => {
    return { at: event.timestamp, kind, subjects: [subject], predicate };
  };
  switch (event.type) {
    case 'leader.elected': {
      const { leaderId, term } = event.data;
      const key = `term ${term}`;
      if (leaderId === event.nodeId) return { ...fact('election', election(event, thisBoot(before), all)), key };
      const isToldByWinner = all.some(
        (one) => one.type === 'leader.elected' && one.data.term === term && one.nodeId === leaderId,
      );
      if (isToldByWinner) return null;
      // A member that has just started learns of an election that may be long past.
      const isNew = thisBoot(before).some(({ type }) => type === 'leader.elected');
      return { ...fact(isNew ? 'election' : 'info', `${isNew ? 'became' : 'was'} leader in ${key}`, leaderId), key };
    }
    case 'cluster.membership.changed': {
      const { action, nodeId, index, before: former, after } = event.data;
      if (former.length === 0) return { ...fact('info', 'formed the cluster'), subjects: [...after], key: 'formed' };
      return { ...fact('info', changes[action], nodeId), key: `${index} ${nodeId}` };
    }
    case 'cluster.quorum.lost':
      return fact('problem', 'lost contact with a quorum');
    case 'cluster.quorum.achieved':
      return thisBoot(before).some(({ type }) => type === 'cluster.quorum.lost')
        ? fact('info', 'regained contact with a quorum')
        : null;
    case 'node.started':
      return fact('info', 'started');
    case 'node.failed':
      return event.data.nodeId === event.nodeId
        ? fact('problem', `failed: ${event.data.error}`)
        : fact('problem', 'was marked as failed by the leader', event.data.nodeId);
    case 'node.recovered':
      return fact('info', 'came back', event.data.nodeId);
    case 'snapshot.completed':
      return fact('info', 'took a snapshot');
    case 'snapshot.restored':
      return fact('info', `restored the snapshot at index ${event.data.index}`);
    case 'snapshot.failed':
      return fact('problem', `could not take a snapshot: ${event.data.error}`);
    case 'storage.stalled':
      return fact('problem', `waited ${duration(event.data.sinceMs)} for a disk write`);
    case 'storage.failed':
      return fact('problem', `had a storage failure: ${event.data.error}`);
    case 'loop.stalled':
      return fact('problem', `was paused or blocked for ${duration(event.data.blockedMs)}`);
    case 'health.degraded':
    case 'health.unhealthy':
    case 'health.healthy':
      return isNews(event, before) ? fact(...healthChange(event)) : null;
    case 'config.reloaded':
      return event.data.changed.length === 0 ? null : fact('info', `changed ${listed(event.data.changed)}`);
    default:
      return null;
  }
}

const changes = {
  added: 'was added',
  removed: 'was removed',
  promoted: 'was promoted to voter',
  demoted: 'was demoted to learner',
  updated: 'was updated in the configuration',
} as const;

function thisBoot(events: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const start = events.findLastIndex(({ type }) => type === 'node.started');
  return events.slice(start + 1);
}

/** These checks fail at every start, until the member has found the others. */
const checksOfStart = ['raft-node', 'quorum', 'transport'];

function isPartOfStart(event: RecordedEvent, before: readonly RecordedEvent[]): boolean {
  if (event.type !== 'health.degraded' || !event.data.failed.every((name) => checksOfStart.includes(name))) {
    return false;
  }
  return !thisBoot(before).some(({ type }) => type.startsWith('health.'));
}

/** A start is an event of its own, so its short time of bad health is left out. */
function isNews(event: HealthChanged, before: readonly RecordedEvent[]): boolean {
  if (event.type !== 'health.healthy') return !isPartOfStart(event, before);
  const last = before.findLastIndex(({ type }) => type.startsWith('health.'));
  return last < 0 || !isPartOfStart(before[last]!, before.slice(0, last));
}

function healthChange(event: HealthChanged): [kind: Fact['kind'], predicate: string] {
  if (event.type === 'health.healthy') return ['info', 'became healthy'];
  const { failed } = event.data;
  const checks = failed.length === 0 ? '' : ` (${failed.join(', ')})`;
  return ['problem', `became ${event.type === 'health.degraded' ? 'degraded' : 'unhealthy'}${checks}`];
}

/** Told by the winner, so that the time without a leader is measured on one clock. */
function election(won: Elected, before: readonly RecordedEvent[], all: readonly RecordedEvent[]): string {
  const previous = before.findLast((event) => event.type === 'leader.elected');
  if (previous === undefined) return `became leader in term ${won.data.term}`;
  const { leaderId: former } = previous.data;
  const since = before.slice(before.indexOf(previous));
  const campaign = since.findLast((event) => event.type === 'role.changed');
  if (campaign?.data.reason === 'asked by the leader') return `became leader by a transfer from ${former}`;
  const lost = since.find(({ type }) => type === 'leader.lost');
  const silenceMs = former === won.nodeId ? 0 : (lost?.silenceMs ?? 0);
  const gap = lost === undefined ? '' : `: ${duration(won.timestamp - lost.timestamp + silenceMs)} without a leader`;
  if (former === won.nodeId) return `became leader again${gap}`;
  const steppedDown = all
    .filter((event) => event.type === 'leader.stepdown')
    .find(({ nodeId, timestamp }) => nodeId === former && timestamp > previous.timestamp && timestamp < won.timestamp);
  const cause = steppedDown === undefined ? 'stopped answering' : `stepped down (${steppedDown.data.reason})`;
  return `became leader after ${former} ${cause}${gap}`;
}
