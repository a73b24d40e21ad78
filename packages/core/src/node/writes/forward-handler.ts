import { EntryType, type ProposeRequest, RaftError, type Sender } from '@raft/base';
import {
  fenced,
  memoryIsShort,
  notLeader,
  overloaded,
  removedSender,
  tooLarge,
  unreceivable,
} from '../loop/error-factories.js';
import type { ContextWith } from '../shared/shared-parts.js';
import { commandBytes, maxUrgentBytes, smallBatchBytes } from './commands.js';

/** Handles commands forwarded by a peer. A request is appended or rejected as a whole. */
export class ForwardedProposals {
  constructor(private readonly parts: ContextWith<'driver' | 'memory' | 'capabilities' | 'disk' | 'intake'>) {}

  receive(from: Sender, request: ProposeRequest): void {
    const { driver, transport } = this.parts;
    driver.input(() => {
      const { id } = request;
      const outcome = this.propose(from, request);
      const answer =
        outcome instanceof RaftError
          ? { term: 0, firstIndex: 0, error: JSON.stringify(outcome) }
          : { ...outcome, error: '' };
      transport.send(from.id, { type: 'proposeResponse', id, ...answer });
    });
  }

  /**
   * Whether the leader has memory for a forwarded batch. The request does not say whether its commands are urgent, but
   * only small commands can be. A large batch of small commands may be thousands of lease renewals or a flood of
   * ordinary writes, so it may use only half of the memory that is reserved for urgent commands.
   */
  private hasMemoryFor(commands: ProposeRequest['commands'], bytes: number): boolean {
    const { memory } = this.parts;
    const mayBeUrgent = commands.every(({ data }) => data.length <= maxUrgentBytes);
    return mayBeUrgent && bytes > smallBatchBytes
      ? memory.admitsToHalfReserve(bytes)
      : memory.admits(bytes, mayBeUrgent);
  }

  private propose(
    from: Sender,
    { term, commands }: ProposeRequest,
  ): RaftError | { readonly term: number; readonly firstIndex: number } {
    const { replica, driver, options, capabilities, intake } = this.parts;
    if (replica.leadership === null || !intake.isOpen) return notLeader(replica);
    if (replica.wasRemoved(from.id)) return removedSender(from.id);
    if (term !== 0 && term !== replica.term) return fenced(term, replica.term);
    const bytes = commands.reduce((sum, { data }) => sum + data.length, 0);
    if (!this.hasMemoryFor(commands, bytes)) return overloaded(memoryIsShort, options.heartbeatIntervalMs);
    const proposals = commands.map(({ data, trace, session }) => {
      return { type: session ? EntryType.session : EntryType.normal, data, trace };
    });
    const largest = proposals.reduce((most, proposal) => Math.max(most, commandBytes(proposal)), 0);
    if (largest > options.maxLargeCommandBytes) return tooLarge(largest, options.maxLargeCommandBytes);
    if (largest > capabilities.limit.payloadBytes) return unreceivable(largest, capabilities.limit);
    const noRoom = this.parts.disk.admit(bytes);
    if (noRoom !== null) return noRoom;
    const outcome = replica.propose(proposals, driver.time(), { isForwarded: true });
    if (outcome.accepted) return { term: outcome.term, firstIndex: outcome.firstIndex };
    return outcome.reason === 'overloaded'
      ? overloaded('too many bytes are not committed yet', options.heartbeatIntervalMs)
      : notLeader(replica);
  }
}
