/** What the members of `joinCluster` in a benchmark share. */
import { once } from 'node:events';
import { get } from 'node:http';
import { json } from 'node:stream/consumers';
import { secret } from '../lib/secret.mjs';

/** The defaults, with a secret and a quiet log. @param {import('../../processes/cluster.mjs').MemberPlan} plan */
export const joinOptionsOf = ({ id, peers, folder, adminPort }) => ({
  id,
  peers: peers.map((peer) => `${peer.id}=${peer.address}:${peer.port}`),
  dir: folder,
  secret,
  adminPort,
  config: { observability: { logging: { level: /** @type {const} */ ('error') } } },
});

/** @param {number} adminPort */
export async function statsOf(adminPort) {
  const [response] = await once(get(`http://127.0.0.1:${adminPort}/consensus/status`), 'response');
  return /** @type {import('@raft/admin-http').NodeStatus} */ (await json(response)).stats;
}
