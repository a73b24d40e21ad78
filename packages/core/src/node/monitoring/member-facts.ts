import { isNodeId } from '../../log/member-checks.js';
import type { NodeContext } from '../context/context.js';
import type { MemberFacts } from '../membership/zones.js';
import type { Peers } from './peer-monitor.js';

/** Takes the facts about other members from their introductions, and those about this node from its options. */
export function memberFactsOf(
  { nodeId, options, clock, disk }: NodeContext & { readonly disk: { readonly isLow: boolean } },
  peers: Peers,
): MemberFacts {
  const startedAt = clock.now();
  return {
    isIntroduced: (id) => id === nodeId || peers.introductionOf(id) !== null,
    zoneOf(id) {
      const zone = id === nodeId ? options.zone : peers.introductionOf(id)?.zone;
      // A peer's zone goes into logs, terminals and metrics, so one that this node would reject counts as none.
      return isNodeId(zone) ? zone : undefined;
    },
    uptimeMsOf: (id) => (id === nodeId ? clock.now() - startedAt : peers.uptimeMsOf(id)),
    steadyMsOf: (id) => (id === nodeId ? clock.now() - startedAt : peers.steadyMsOf(id)),
    yieldsLeadership: (id) => (id === nodeId ? options : peers.introductionOf(id))?.yieldLeadership === true,
    isDiskLow: (id) => (id === nodeId ? disk.isLow : peers.introductionOf(id)?.isDiskLow === true),
  };
}
