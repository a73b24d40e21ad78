import { memoryTransport, type Transport } from '../../../src/index.js';
import { addressOf, TestCluster, until } from './cluster.js';

export const at = (id: string): string => `memory:${addressOf(id).port}`;

/** A transport that other processes could dial, as far as its node knows. */
export function onPort({ network }: TestCluster, { address, port }: { address: string; port: number }) {
  return { ...memoryTransport({ network, host: address, port }), isInProcess: false };
}

/** The ids of the members that a node knows, with `?` after each that does not vote yet. */
export function membersOn(node): string {
  const { members, voters, oldVoters } = node.configuration().configuration;
  return members
    .map(({ id }) => ((oldVoters ?? voters).includes(id) ? id : `${id}?`))
    .sort()
    .join();
}

const isCommitted = (node) => node.stats().commitIndex >= node.configuration().index;

export function untilMembers(cluster: TestCluster, id: string, members: string): Promise<void> {
  const isThere = () => membersOn(cluster.node(id)) === members && isCommitted(cluster.node(id));
  return until(isThere, { what: `${id} has the members ${members}` });
}

/** A cluster with a total of 100, which has grown from `first` by `join`. */
export async function grown(joiners: string, overrides = {}, first = 'a'): Promise<TestCluster> {
  const cluster = new TestCluster([], { stabilizationTimeMs: 100, ...overrides });
  await (await cluster.start(first, { peers: [addressOf(first)] })).apply({ add: 100 });
  await Promise.all([...joiners].map((id) => cluster.start(id, { join: at(first) })));
  const all = [first, ...joiners].sort();
  for (const id of all) await untilMembers(cluster, id, all.join());
  return cluster;
}

/** A transport for which each request to the host `balancer` reaches the next of the nodes `ids`. */
export function balanced(inner: Transport, ids: string): Transport {
  let count = 0;
  const behind = (place) => (place.address === 'balancer' ? addressOf(ids[count++ % ids.length]) : place);
  return { ...inner, identify: (place) => inner.identify(behind(place)) };
}

/** A transport that learns only the id at an address, as from a member of 0.14.0. */
export function withIdOnly(inner: Transport): Transport {
  return { ...inner, identify: async (place) => (await inner.identify(place)).id };
}
