import type { DiscoveredNode } from '@raft/base';
import { isNodeId } from '../log/member-checks.js';

/** Validates a registry entry. Returns the node, or null if the entry does not describe one. */
export function registration(
  id: unknown,
  address: unknown,
  port: unknown,
  metadata: Readonly<Record<string, string>> = {},
): DiscoveredNode | null {
  const number = typeof port === 'string' && port !== '' ? Number(port) : port;
  if (!isNodeId(id) || typeof address !== 'string' || address === '') return null;
  if (typeof number !== 'number' || !Number.isInteger(number) || number < 1 || number > 65_535) return null;
  return Object.keys(metadata).length === 0 ? { id, address, port: number } : { id, address, port: number, metadata };
}
