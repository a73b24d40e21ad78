import type { Replica } from '../../consensus/replica.js';
import { isSameEpoch } from '../../consensus/rules/cluster-epoch.js';
import { precedesOwnData } from '../../consensus/rules/incarnation-check.js';
import { type PeerIdentity, speakerOf } from '../../consensus/state/peer-identity.js';
import type { Configuration } from '../../contracts/configuration.js';
import type { Logger } from '../../contracts/logger.js';
import type { Boot } from '../../disk/identity.js';
import { memberOf } from '../../log/configuration.js';
import type { StatedCapabilities } from '../../log/feature-level.js';
import type { RaftLog } from '../../log/raft-log.js';
import { isAfter, type LogPosition } from '../../log/terms.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { PeerRpc } from '../loop/peer-rpc.js';
import type { KnownBoots } from './known-boots.js';

/** What a node that has started asks the others: to accept it in this life. */
export interface Application {
  readonly id: string;
  readonly life: string;
  /** Of the applicant; null when it has no log, and so belongs to no cluster yet. */
  readonly term: number | null;
  /** Incarnations of the same data that had forgotten what they promised. */
  readonly formerly: readonly string[];
  /** Where the applicant's configuration stands, when that has it with its present data; else null. */
  readonly memberSince: LogPosition | null;
  /** The founding of the cluster that its log belongs to; empty when it has none. */
  readonly origin: string;
  /** The highest boot number so far; that of the life itself is in its name. */
  readonly boot: number;
  /** The life before, as the applicant remembers it. */
  readonly previous: Boot | null;
  /** The applicant reaches too few: ask the others too. */
  readonly relay: boolean;
  readonly capabilities?: StatedCapabilities;
}

/**
 * - `accepted`: kept durably.
 * - `outdated`: a later life of the same data is known: these are an old copy, or another process has one.
 * - `otherData`: the member's data are others.
 * - `otherCluster`: they are those of another cluster, or this one was recovered, or restored from a backup, without them.
 * - `forgotten`: they were these, before they forgot what they had promised; the leader lets them in anew.
 * - `unsure`: this node may itself be the one that does not know: it was not accepted yet, or has not caught up.
 */
export type AdmissionResponse = 'accepted' | 'outdated' | 'otherData' | 'otherCluster' | 'forgotten' | 'unsure';

/** Who votes, as far as a node knows. */
export interface Electorate extends Pick<Configuration, 'voters' | 'oldVoters'> {
  /** The entry that says so, and the last entry of that kind that is known to be committed. */
  readonly index: number;
  readonly committedIndex: number;
}

export function electorateOf({ configuration, log, committedConfigurationIndex }: Replica): Electorate {
  const { voters, oldVoters } = configuration;
  return { voters, oldVoters, index: log.configurationIndex, committedIndex: committedConfigurationIndex };
}

export interface Answer {
  readonly life: string;
  readonly ruling: AdmissionResponse;
  /** Who else has said what, asked on the applicant's behalf. */
  readonly others: Readonly<Record<string, AdmissionResponse>>;
  readonly configuration: Electorate;
  /** The incarnation that this configuration has for the applicant; empty when it has none. */
  readonly incarnation: string;
  /** What the answering node, if it leads, has counted as durable in an earlier life of the applicant; and its term. */
  readonly counted: number;
  readonly term: number;
  /** Whether it leads in that term. */
  readonly leads: boolean;
  readonly capabilities?: StatedCapabilities;
}

export interface AdmissionServerParts {
  readonly replica: Replica;
  readonly registry: KnownBoots;
  readonly peerRpc: PeerRpc;
  readonly capabilities: Pick<Capabilities, 'stated' | 'suffices' | 'learn'>;
  readonly logger: Logger;
  onForgotten(id: string, incarnation: string): void;
  /** A node with other storage has started under the name of the member with this incarnation. */
  onMismatch(id: string, expected: string): void;
}

/** Answers nodes that have started. */
export class AdmissionServer {
  /** What others have said of a life with a boot number, for those that could not ask them. */
  private readonly relayed = new Map<string, Record<string, AdmissionResponse>>();

  private lastTooOld = '';

  constructor(private readonly parts: AdmissionServerParts) {
    parts.peerRpc.on('admit', (_, application: Application) => this.rule(application));
  }

  private async rule(application: Application): Promise<Answer> {
    const { id, life } = application;
    const { term, leadership } = this.parts.replica;
    const leads = leadership !== null;
    const applicant = speakerOf(id, life);
    const counted = this.countedFor(applicant);
    if (application.relay) this.relay(application);
    const ruling = await this.rulingOn(applicant, application);
    const others = this.relayed.get(stateOf(application)) ?? {};
    const configuration = electorateOf(this.parts.replica);
    const incarnation = this.parts.registry.dataOf(id);
    return {
      life,
      ruling,
      others,
      configuration,
      incarnation,
      counted,
      term,
      leads,
      capabilities: this.parts.capabilities.stated,
    };
  }

  private async rulingOn(applicant: PeerIdentity, application: Application): Promise<AdmissionResponse> {
    const { formerly, boot, previous } = application;
    const { registry, replica, capabilities } = this.parts;
    // Without a cluster it knows of nobody: two that were wiped must not vouch for each other.
    if (precedesOwnData(replica) || replica.configuration.voters.length === 0) return 'unsure';
    const objection = this.onCluster(application) ?? this.onData(applicant, application) ?? this.onOrigin(application);
    if (objection !== null) return objection;
    if (registry.knowsLater(applicant, boot, previous)) return 'outdated';
    if (!capabilities.suffices(application.capabilities)) return this.tooOld(applicant);
    capabilities.learn(applicant.id, application.capabilities);
    const expected = registry.dataOf(applicant.id);
    // What was expected until now is over, whether or not the applicant knows of it.
    const over = expected === '' || expected === applicant.incarnation ? formerly : [...formerly, expected];
    await registry.accept(applicant, boot, over);
    return 'accepted';
  }

  /** The first release knows no response that says so: it waits, and the reason is logged here. */
  private tooOld({ id, life }: PeerIdentity): AdmissionResponse {
    const { logger, capabilities } = this.parts;
    const fields = { peer: id, featureLevel: capabilities.stated.levelInUse };
    if (this.lastTooOld !== life) logger.error(fields, 'a node does not support the feature level in use: upgrade it');
    this.lastTooOld = life;
    return 'unsure';
  }

  /** Whether they belong to the cluster as it was before a recovery, or after one that this node does not know of. */
  private onCluster({ term }: Application): AdmissionResponse | null {
    const { replica } = this.parts;
    if (term === null || !replica.hasCluster || isSameEpoch(term, replica.term)) return null;
    return term < replica.term ? 'otherCluster' : 'unsure';
  }

  /** Whether they are those that the configuration names for the member. */
  private onData({ id, incarnation }: PeerIdentity, { formerly, memberSince }: Application): AdmissionResponse | null {
    const { registry, replica, onForgotten } = this.parts;
    const expected = registry.dataOf(id);
    if (expected === '' || expected === incarnation) return null;
    // With a part of its log, a node has lost the later configurations too.
    if (!replica.admitted || !replica.log.isWhole) return 'unsure';
    // A leader would know; this node may have missed the change that let them in, in the place of what it expects. What an
    // earlier leader went on appending by itself is no such change, however much it was: the term says so.
    const isLater = memberSince !== null && isAfter(memberSince, placeOfConfiguration(replica.log));
    if (replica.leadership === null && isLater) return null;
    if (!formerly.includes(expected)) {
      this.parts.onMismatch(id, expected);
      return 'otherData';
    }
    if (replica.leadership !== null) onForgotten(id, incarnation);
    return 'forgotten';
  }

  /** Whether their log is that of another cluster with the same name. Only who is a member has any business here. */
  private onOrigin({ id, origin }: Application): AdmissionResponse | null {
    const { replica } = this.parts;
    const ours = originOf(replica);
    if (origin === '' || ours === '' || origin === ours) return null;
    return memberOf(replica.configuration, id) === undefined ? 'unsure' : 'otherCluster';
  }

  private countedFor({ id, incarnation, life }: PeerIdentity): number {
    const progress = this.parts.replica.leadership?.progress.get(id);
    if (progress === undefined || progress.life === life) return 0;
    return speakerOf(id, progress.life).incarnation === incarnation ? progress.match : 0;
  }

  private relay(application: Application): void {
    const { id } = application;
    const state = stateOf(application);
    const { replica, peerRpc } = this.parts;
    let responses = this.relayed.get(state);
    if (responses === undefined) {
      // Only the last few can still be asking.
      if (this.relayed.size >= 16) this.relayed.delete(this.relayed.keys().next().value!);
      responses = {};
      this.relayed.set(state, responses);
    }
    const heard = responses;
    // Also those that have accepted it: they may have heard of a change since.
    for (const peer of replica.others()) {
      if (peer === id) continue;
      peerRpc.ask(peer, 'admit', { ...application, relay: false }, ({ ruling }: Answer) => {
        heard[peer] = ruling;
      });
    }
  }
}

/** What is said of a lower number may be so because a higher one is known. */
function stateOf({ life, boot }: Application): string {
  return `${life} ${boot}`;
}

/**
 * The founding of the cluster that the log belongs to; empty when it has none, and while it still has only what was before
 * a recovery.
 */
export function originOf({ configuration, log, term }: Replica): string {
  const isBehind = !isSameEpoch(placeOfConfiguration(log).term, term);
  return isBehind ? '' : (configuration.origin ?? '');
}

/** The term of an entry that is compacted is not known any more: at most that of the snapshot. */
export function placeOfConfiguration(log: Pick<RaftLog, 'configurationIndex' | 'termAt' | 'snapshot'>): LogPosition {
  const { configurationIndex: index } = log;
  return { index, term: log.termAt(index) ?? log.snapshot?.term ?? 0 };
}
