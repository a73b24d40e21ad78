import { type PeerAddress, RaftError, type ReachOptions } from '@raft/base';
import { memberOf } from '../../log/configuration.js';
import { isSamePlace, placeText } from '../../log/places.js';
import { backupAdvice } from '../../util/advice.js';
import { type Found, whoIsAt } from '../identity/who-is-at.js';
import { originOf } from '../loop/own-cluster.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** Asks who is at an address before the leader stores it. */
export class AddressCheck {
  constructor(private readonly parts: ContextWith<'driver' | 'conditions' | 'peers'>) {}

  /** For a new member. Throws unless that node answers within `reachTimeoutMs`. Null if the transport cannot ask. */
  async ofNewNode(node: PeerAddress, timeoutMs: number, options?: ReachOptions): Promise<Found | null> {
    const { transport, options: timing } = this.parts;
    if (transport.identify === undefined) return this.withoutAsking(node);
    const reachMs = Math.max(options?.reachTimeoutMs ?? timeoutMs, timing.electionTimeoutMinMs);
    const answer = await this.ask(node, { repeats: true, waitMs: Math.min(timeoutMs, reachMs) }, options);
    if (!(answer instanceof RaftError)) return this.checked(node, answer);
    const what = `node '${node.id}' cannot be reached at ${placeText(node)} (${answer.message})`;
    throw rejection(node, what, 'start it first, or correct the address (CHANGELOG.md, 0.15.0, step 21)');
  }

  /** For a member's new address. Throws only if the wrong node answers, because the member may start there later. */
  async ofMember(node: PeerAddress, timeoutMs: number, options?: ReachOptions): Promise<void> {
    const { transport, options: timing } = this.parts;
    if (transport.identify === undefined) return void this.withoutAsking(node);
    const waitMs = Math.min(timeoutMs / 2, timing.electionTimeoutMinMs);
    const answer = await this.ask(node, { repeats: false, waitMs }, options);
    if (!(answer instanceof RaftError)) this.checked(node, answer);
  }

  /** Resolves with the node that has answered, or with the reason why none has. */
  private async ask(
    node: PeerAddress,
    { repeats, waitMs }: { readonly repeats: boolean; readonly waitMs: number },
    options: ReachOptions | undefined,
  ): Promise<Found | RaftError> {
    const { transport, driver, conditions, clock, options: timing } = this.parts;
    const silence = new RaftError('RAFT_TIMEOUT', 'no response');
    let answer: Found | RaftError = silence;
    let nextAt = clock.now();
    const take = (latest: Found | RaftError): void =>
      driver.input(() => {
        answer = latest;
        nextAt = clock.now() + timing.heartbeatIntervalMs;
      });
    const isAnswered = (): boolean => {
      if (repeats ? !(answer instanceof RaftError) : answer !== silence) return true;
      if (clock.now() >= nextAt) {
        nextAt = Number.POSITIVE_INFINITY;
        whoIsAt(transport, node).then(take, (error: unknown) => take(RaftError.from(error)));
      }
      return false;
    };
    try {
      await conditions.until(isAnswered, () => silence, waitMs, options);
    } catch (error) {
      if (error !== silence) throw error;
    }
    return answer;
  }

  private checked(node: PeerAddress, found: Found): Found {
    if (found.id !== node.id) throw this.takenBy(found.id, node);
    if (found.origin && found.origin !== originOf(this.parts.replica)) {
      const what = `node '${node.id}' at ${placeText(node)} has the data of another cluster`;
      const next = `check its address. To give up those data, first ${backupAdvice('that node')}, then stop it, move its data directory aside, and start it with join`;
      throw rejection(node, what, next);
    }
    return found;
  }

  /** Without `identify`, only the address of a member that responds is known to be wrong. */
  private withoutAsking(node: PeerAddress): null {
    const { replica, peers } = this.parts;
    const isRunning = (id: string): boolean => id === replica.id || peers.of(id).hasResponded;
    const holder = replica.configuration.members.find((one) => one.id !== node.id && isSamePlace(one, node));
    if (holder !== undefined && isRunning(holder.id)) throw this.takenBy(holder.id, node);
    return null;
  }

  private takenBy(id: string, node: PeerAddress): RaftError {
    const kind = memberOf(this.parts.replica.configuration, id) === undefined ? 'node' : 'member';
    const what = `${kind} '${id}' runs at ${placeText(node)}`;
    return rejection(node, what, `give the address of '${node.id}', or correct the id`);
  }
}

function rejection({ id }: PeerAddress, what: string, next: string): RaftError {
  return new RaftError('RAFT_INVALID_PEER', `${what}, so nothing was changed: ${next}`, { details: { nodeId: id } });
}
