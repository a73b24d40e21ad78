import { isPromise } from 'node:util/types';
import type { NodeInfo } from '@raft/core';
import { clusterOf, type RoutedNode } from './middleware.js';

/** Returns the origin of a member's HTTP service, `http://host:port`, or null if it is unknown. */
export type UrlOf = (member: NodeInfo) => string | null;

function parsed(url: string | null | undefined): URL | null {
  return typeof url === 'string' && URL.canParse(url) ? new URL(url) : null;
}

/** The origin of the member's admin API. Use it if one server has both the admin API and the application. */
export const adminOrigin: UrlOf = ({ adminUrl }) => parsed(adminUrl)?.origin ?? null;

/** Whether this node's `adminUrl` leads to a server that has only the admin API. The other members are assumed to be alike. */
function hasSeparateAdminServer(node: RoutedNode, members: readonly NodeInfo[]): boolean {
  if ('routing' in node) return true;
  const url = parsed(members.find(({ id }) => id === node.nodeId)?.adminUrl);
  if (url === null) return false;
  return Number(url.port || (url.protocol === 'https:' ? 443 : 80)) === node.adminServerPort;
}

/** The result of an asynchronous `urlOf` is no URL, and its rejection must not end the process. */
function withoutPromise(url: string | null): string | null {
  if (!isPromise(url)) return url;
  url.catch(() => {});
  return null;
}

/**
 * The origin of the leader's application, or null if there is no leader or its URL is unknown.
 *
 * @param urlOf default: the leader's `appUrl`, or else the origin of its `adminUrl` unless that is a separate server
 */
export function leaderUrlOf(node: RoutedNode, urlOf?: UrlOf): string | null {
  const { nodes } = clusterOf(node);
  const leader = nodes.find(({ id }) => id === node.leader);
  if (leader === undefined) return null;
  if (typeof urlOf === 'function') return withoutPromise(urlOf(leader));
  return parsed(leader.appUrl)?.origin ?? (hasSeparateAdminServer(node, nodes) ? null : adminOrigin(leader));
}
