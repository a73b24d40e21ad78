import type { ClusterInfo, Stats } from '@raft/core';
import { Router } from 'express';
import type { Service } from '../service.js';
import { onlyMethods, sendJson } from './responses.js';

/** The response to `GET /status`. */
export interface StatusDocument {
  readonly nodeId: string;
  readonly pid: number;
  readonly stats: Stats;
  readonly cluster: ClusterInfo;
  readonly keys: number;
}

/** The response to `GET /status/hash`: two nodes with the same hash hold the same keys, values and versions. */
export interface HashDocument {
  readonly nodeId: string;
  readonly hash: string;
  readonly keys: number;
  /** The applied index when the state was captured. */
  readonly lastApplied: number;
}

export function statusRoutes({ node, machine }: Service): Router {
  const router = Router({ strict: true, caseSensitive: true });
  router.get('/status', (_, response) => {
    const { nodeId } = node;
    const status = { nodeId, pid: process.pid, stats: node.stats(), cluster: node.clusterInfo(), keys: machine.size };
    sendJson(response, status satisfies StatusDocument);
  });
  router.get('/status/hash', async (_, response) => {
    const { lastApplied } = node.stats();
    const keys = machine.size;
    sendJson(response, {
      nodeId: node.nodeId,
      hash: await machine.stateHash(),
      keys,
      lastApplied,
    } satisfies HashDocument);
  });
  router.get('/healthz', (_, response) => {
    const { state, role, leader } = node;
    const healthy = state === 'running' && leader !== null;
    sendJson(response.status(healthy ? 200 : 503), { healthy, state, role, leader });
  });
  router.all(['/status', '/status/hash', '/healthz'], onlyMethods('GET, HEAD'));
  return router;
}
