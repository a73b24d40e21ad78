import type { Agent } from 'node:http';
import type { AgentOptions } from 'node:https';
import { agentFor, proxyFor } from '@raft/base/helpers';

/** Below the five seconds after which many servers close a connection. A shorter time in the server's `Keep-Alive` counts too. */
const idleMs = 4_000;

/**
 * Returns a function that gives the agent for a URL, which is direct or has a proxy. Its idle connections keep no process alive.
 * @internal
 */
export function agentPool(options: AgentOptions = {}): (url: URL) => Agent {
  const agents = new Map<string, Agent>();
  // The process's default for `maxVersion` may be below what a member accepts.
  const settings: AgentOptions = { keepAlive: true, timeout: idleMs, maxVersion: 'TLSv1.3', ...options };
  return ({ href, protocol }) => {
    const route = `${protocol}${proxyFor(href) ?? ''}`;
    if (!agents.has(route)) agents.set(route, agentFor(href, settings));
    return agents.get(route)!;
  };
}
