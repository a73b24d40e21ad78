import type { VNode } from 'preact';
import { useConsole } from '../context.js';
import { Card } from '../parts.js';
import { Leases, Locks } from './coordination.js';
import { Keys, type Place } from './keys.js';

/** The frame of every page that shows a part of the map. */
export function MapPage({
  hasMap,
  children,
}: {
  readonly hasMap: boolean | undefined;
  readonly children: VNode;
}): VNode | null {
  const { hasQuorum, nodeId } = useConsole().view;
  if (hasMap === undefined) return null;
  if (!hasMap) return <Card title="No data to show">The state machine of this node is not the replicated map.</Card>;
  return (
    <>
      {!hasQuorum && (
        <p class="card">
          Without a quorum, this is the local state of {nodeId}. It may be stale, and leases do not expire.
        </p>
      )}
      {children}
    </>
  );
}

export function DataPage(place: Place): VNode {
  return (
    <>
      <Keys {...place} />
      <div class="split">
        <Locks />
        <Leases />
      </div>
    </>
  );
}
