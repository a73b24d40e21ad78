import type { Replica } from '../../consensus/replica.js';
import { isSameEpoch } from '../../consensus/rules/cluster-epoch.js';
import { speakerOf } from '../../consensus/state/peer-identity.js';
import { majority, quorumValue } from '../../consensus/state/quorum.js';
import type { Clock, Timer } from '../../contracts/clock.js';
import type { Configuration } from '../../contracts/configuration.js';
import { RaftError } from '../../contracts/errors.js';
import type { Logger } from '../../contracts/logger.js';
import { newerFormat } from '../../contracts/newer-format.js';
import { memberOf } from '../../log/configuration.js';
import { replaceAdvice } from '../../util/advice.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { PeerRpc } from '../loop/peer-rpc.js';
import {
  type AdmissionResponse,
  type Answer,
  type Application,
  type Electorate,
  electorateOf,
  originOf,
  placeOfConfiguration,
} from './admission-server.js';
import type { PresentLife } from './own-boot.js';

/** For how many rounds of questions the others may still object when a majority has accepted. */
const patience = 2;

export interface AdmissionParts {
  readonly replica: Replica;
  readonly peerRpc: PeerRpc;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly life: Pick<PresentLife, 'name' | 'boot' | 'previous' | 'admitted'>;
  readonly formerly: readonly string[];
  readonly capabilities: Pick<Capabilities, 'stated' | 'learn'>;
  readonly retryAfterMs: number;
  /** Writes were synced before they were acknowledged: nothing that was promised can be missing. */
  readonly syncWrites: boolean;
  onRefused(error: RaftError): void;
}

/**
 * Has the others accept this life of the node before it takes part: data that are an old copy, or not the member's, are
 * refused. See docs/internals/identity.md.
 */
export class Admission {
  private readonly responses = new Map<string, AdmissionResponse>();
  /** Who votes, as others have told, each in its term. */
  private readonly configurations = new Map<string, Electorate & Pick<Answer, 'term' | 'incarnation'>>();
  /** Members of a cluster that this node does not know yet have spoken to it. */
  private readonly strangers = new Set<string>();
  /** When each of those that spoke was last asked. */
  private readonly askedAt = new Map<string, number>();
  private rounds = 0;
  private accepted = false;
  private timer: Timer | null = null;
  private stopped = false;

  constructor(private readonly parts: AdmissionParts) {}

  get granted(): boolean {
    return this.parts.replica.admitted;
  }

  /** Also after the first configuration of a restored cluster has arrived. */
  start(): void {
    this.timer?.cancel();
    this.tick();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /** A node speaks that this one does not know, or to which it has not said yet who it is: asks until it is answered. */
  spokenTo(id: string): void {
    const { clock, retryAfterMs } = this.parts;
    const now = clock.now();
    const isAnswered = this.strangers.has(id) && this.knows(id);
    if (isAnswered || now - (this.askedAt.get(id) ?? Number.NEGATIVE_INFINITY) < retryAfterMs) return;
    this.strangers.add(id);
    this.askedAt.set(id, now);
    this.ask(id);
  }

  /** The node belongs to another cluster, as it says itself: what it tells consensus is not meant for this one. */
  isForeign(id: string): boolean {
    return this.responses.get(id) === 'otherCluster';
  }

  /**
   * The node has said that both belong to one cluster, or that it cannot tell. What others tell consensus may be meant for
   * another one, and could not be taken back.
   */
  knows(id: string): boolean {
    const ruling = this.responses.get(id);
    return ruling !== undefined && ruling !== 'otherCluster' && ruling !== 'otherData';
  }

  /** Nobody leads: perhaps because the others hear another process with these data. Also tells them a raised number. */
  askAgain(): void {
    for (const id of this.everybody) this.ask(id);
  }

  private get everybody(): ReadonlySet<string> {
    return new Set([...this.parts.replica.others(), ...this.strangers]);
  }

  /** Asks whoever has not answered, until this node may take part. */
  private tick(): void {
    if (this.stopped || this.accepted) return;
    this.look();
    if (this.accepted) return;
    const { everybody } = this;
    if (everybody.size > 0) this.rounds++;
    for (const id of everybody) this.ask(id);
    this.timer = this.parts.clock.setTimer(() => this.tick(), this.parts.retryAfterMs);
  }

  private ask(id: string): void {
    const { replica, peerRpc, life, formerly } = this.parts;
    const { name, boot, previous } = life;
    const relay = this.rounds > 1 && !this.granted;
    const term = replica.hasCluster ? replica.term : null;
    const { id: self, configuration, log } = replica;
    const isMember = memberOf(configuration, self)?.incarnation === speakerOf(self, name).incarnation;
    const memberSince = isMember ? placeOfConfiguration(log) : null;
    const data = { id: self, life: name, boot, previous, formerly, capabilities: this.parts.capabilities.stated };
    const application: Application = { ...data, term, origin: originOf(replica), memberSince, relay };
    peerRpc.ask(id, 'admit', application, (answer: Answer) => {
      // What is said of a lower number may be so because the other has heard the higher one first.
      if (boot === life.boot) this.answered(id, answer);
    });
  }

  private answered(id: string, answer: Answer): void {
    const { ruling, others, configuration, incarnation, counted, term } = answer;
    if (this.stopped) return;
    if (this.granted && answer.leads && this.isAlone && ruling in refusals) {
      // It has founded a cluster of its own by mistake, and there is nobody else in it who could know better.
      this.refuse(refusals[ruling as keyof typeof refusals](this.parts.replica.id, [id]));
      return;
    }
    const { capabilities } = this.parts;
    const levelInUse = answer.capabilities?.levelInUse ?? 0;
    if (ruling === 'unsure' && levelInUse > capabilities.stated.featureLevel) {
      this.refuse(newerFormat(`the cluster of ${id} uses feature level ${levelInUse}`));
      return;
    }
    if (ruling === 'accepted') capabilities.learn(id, answer.capabilities);
    this.responses.set(id, ruling);
    for (const [other, relayed] of Object.entries(others)) this.responses.set(other, relayed);
    this.configurations.set(id, { ...configuration, term, incarnation });
    if (!this.granted && this.hasForgotten(counted, term)) this.responses.set(id, 'outdated');
    this.look();
  }

  /** A leader has counted on what is not here. What an older leader counted may have been replaced since. */
  private hasForgotten(counted: number, inTerm: number): boolean {
    const { replica, syncWrites } = this.parts;
    const end = replica.log.promised ?? { index: replica.log.lastIndex };
    if (counted === 0 || !syncWrites || inTerm < replica.term) return false;
    return inTerm > replica.term || counted > end.index;
  }

  private look(): void {
    const { replica, life, logger } = this.parts;
    const refusal = this.refusal();
    if (refusal !== null) {
      this.refuse(refusal);
      return;
    }
    if (this.accepted) return;
    if (!this.electorates.some((electorate) => this.isAcceptedBy(electorate))) return;
    const silent = replica.others().some((id) => !this.responses.has(id));
    if (silent && this.rounds <= patience) return;
    this.accepted = true;
    this.timer?.cancel();
    life.admitted(() => {
      logger.debug({ boot: life.boot }, 'admitted by the other members');
      replica.admitted = true;
    });
  }

  /** This node is the only voter that it knows. */
  private get isAlone(): boolean {
    const { configuration, id: self } = this.parts.replica;
    return configuration.voters.every((id) => id === self);
  }

  private refuse(refusal: RaftError): void {
    this.stop();
    this.parts.onRefused(refusal);
  }

  /**
   * Whose majority can accept this node: as its own data say, or as others have told. Where only this node votes, its own
   * data would have to say so. Those that a change is known to have replaced cannot say who knows of a later life, and those in
   * which other data vote in its name do not speak of this node.
   */
  private get electorates(): readonly Electorate[] {
    const { replica } = this.parts;
    const isOfThisCluster = (id: string, term: number): boolean =>
      this.responses.get(id) !== 'otherCluster' && (!replica.hasCluster || isSameEpoch(term, replica.term));
    const told = [...this.configurations]
      .filter(([id, { voters, term }]) => isOfThisCluster(id, term) && voters.some((voter) => voter !== replica.id))
      .map(([, electorate]) => electorate);
    const own = electorateOf(replica);
    const committedIndex = Math.max(...[own, ...told].map((electorate) => electorate.committedIndex));
    const ofThisNode = told.filter((electorate) => !this.isOfOtherData(electorate));
    return [own, ...ofThisNode].filter(({ index }) => index >= committedIndex);
  }

  private isOfOtherData({ voters, oldVoters, incarnation }: Electorate & Pick<Answer, 'incarnation'>): boolean {
    const { replica, life } = this.parts;
    if (incarnation === '' || incarnation === speakerOf(replica.id, life.name).incarnation) return false;
    return [...voters, ...(oldVoters ?? [])].includes(replica.id);
  }

  private isAcceptedBy({ voters, oldVoters }: Electorate): boolean {
    const { id: self } = this.parts.replica;
    const accepted = (id: string): number => (id === self || this.responses.get(id) === 'accepted' ? 1 : 0);
    return quorumValue({ voters, oldVoters } as Configuration, accepted) === 1;
  }

  /**
   * One that knows a later life is right. One that knows other data, or another cluster, may be the one that is wrong: half
   * of the others are enough to keep a node from taking part, when the rest have had time to say better, and it takes a
   * majority to end one that does.
   */
  private refusal(): RaftError | null {
    const { id: self, configuration } = this.parts.replica;
    const says = (id: string, ruling: AdmissionResponse): boolean => this.responses.get(id) === ruling;
    const witness = [...this.responses.keys()].find((id) => says(id, 'outdated'));
    if (witness !== undefined) return outdated(self, witness);
    for (const { voters } of this.granted ? [configuration] : this.configurations.values()) {
      // Of the only voter, those who do not vote know as well which data it had.
      const isAlone = !this.granted && voters.length === 1 && voters[0] === self;
      const others = isAlone ? [...this.responses.keys()] : voters.filter((id) => id !== self);
      const enough = this.granted ? majority(voters.length) : Math.max(1, others.length / 2);
      const isEarly = this.rounds <= patience && !others.every((id) => this.responses.has(id));
      if (!this.granted && (isEarly || others.some((id) => says(id, 'accepted')))) continue;
      for (const ruling of ['otherData', 'otherCluster'] as const) {
        const against = others.filter((id) => says(id, ruling));
        if (against.length >= enough) return refusals[ruling](self, against);
      }
    }
    return null;
  }
}

function outdated(id: string, witness: string): RaftError {
  const what = `the data of node '${id}' are an old copy, or another process is using them: ${witness} has seen a newer boot of this node`;
  return new RaftError(
    'RAFT_IDENTITY_CONFLICT',
    `${what}. Stop the other process if there is one. ${replaceAdvice(id)}`,
    { details: { nodeId: id, witness } },
  );
}

const refusals = { otherData, otherCluster };

function otherCluster(id: string, witnesses: readonly string[]): RaftError {
  const what = `the data of node '${id}' belong to another cluster, or date from before this one was recovered or restored`;
  const next = `To join the cluster of ${witnesses.join(', ')}, move this node's data directory aside, run addNode('${id}') there (replaceNode('${id}') if it is a member), and start it`;
  return new RaftError('RAFT_CLUSTER_MISMATCH', `${what}. ${next}`, { details: { nodeId: id, witnesses } });
}

function otherData(id: string, witnesses: readonly string[]): RaftError {
  const what = `the data of node '${id}' do not match the cluster's record of it: its storage was emptied or replaced`;
  return new RaftError(
    'RAFT_IDENTITY_CONFLICT',
    `${what}. If the original data exist, start it with them. ${replaceAdvice(id)}`,
    { details: { nodeId: id, witnesses } },
  );
}
