import type { Middleware, RoutedNode } from '../middleware.js';

/** The applied index of the node at the time of its response. */
export const indexHeader = 'X-Consensus-Index';

/**
 * Keeps a higher index from a forwarded response: it covers the client's write, which this node may not have applied
 * yet.
 */
export function setIndex(headers: Headers, node: RoutedNode): void {
  const forwarded = Number(headers.get(indexHeader) ?? 0);
  headers.set(
    indexHeader,
    String(Math.max(forwarded, 'routing' in node ? node.routing.index : node.stats().lastApplied)),
  );
}

/** Text that a header cannot carry is percent-encoded as UTF-8. */
function headerValue(text: string): string {
  const isAllowed = /^[\x20-\x7e\xa0-\xff]*$/.test(text) && text === text.trim();
  // Through a buffer, because `encodeURIComponent` throws for a lone surrogate.
  return isAllowed ? text : encodeURIComponent(Buffer.from(text).toString());
}

/** Adds the node's identity and state to every response: `X-Consensus-Node-ID`, `-Cluster-ID`, `-Term`, `-Role`, … */
export function consensusHeaders(node: RoutedNode): Middleware {
  return (_request, { onResponse }) => {
    onResponse((headers) => {
      headers.set('X-Consensus-Node-ID', node.nodeId);
      headers.set('X-Consensus-Cluster-ID', headerValue(node.clusterId));
      headers.set('X-Consensus-Term', String(node.term));
      headers.set('X-Consensus-Role', node.role);
      setIndex(headers, node);
      setLeader(headers, node);
    });
    return undefined;
  };
}

/** Adds `X-Consensus-Leader` (whether this node is the leader) and `X-Consensus-Leader-ID` to every response. */
export function addLeaderHeader(node: RoutedNode): Middleware {
  return (_request, { onResponse }) => {
    onResponse((headers) => setLeader(headers, node));
    return undefined;
  };
}

function setLeader(headers: Headers, { isLeader, leader }: RoutedNode): void {
  headers.set('X-Consensus-Leader', String(isLeader));
  if (leader !== null) headers.set('X-Consensus-Leader-ID', leader);
}
