import { isIPv6 } from 'node:net';
import { isLoopbackHost } from '@raft/base/helpers';
import { isTree, valueAt } from '../path.js';
import { hostIn } from '../values/address.js';
import type { Layer } from './layer.js';
import { merged } from './merge.js';

/** Sets `bind_addr` where its default, `0.0.0.0`, does not suit the node's addresses. */
export function withBindDefault(given: Layer): Layer {
  const bind_addr = given.values.bind_addr === undefined ? (ownLoopback(given) ?? ipv6Wildcard(given)) : undefined;
  if (bind_addr === undefined) return given;
  return merged([given, { values: { bind_addr }, originOf: (path) => given.originOf(path) }]);
}

const peersIn = ({ values: { peers } }: Layer): readonly unknown[] => (Array.isArray(peers) ? peers : []);
const joinIn = ({ values: { join } }: Layer): readonly unknown[] => (Array.isArray(join) ? join : []);

/** A node that the others dial on loopback listens only there. */
function ownLoopback(given: Layer): string | undefined {
  const { node_id, advertise_addr } = given.values;
  const entry = peersIn(given).find((peer) => isTree(peer) && peer.id === node_id);
  const own = advertise_addr ?? (isTree(entry) ? entry.address : loopbackOfJoin(given));
  return typeof own === 'string' && isLoopbackHost(own) ? own : undefined;
}

/** A node without an address that joins members on loopback gives them a loopback address too. */
function loopbackOfJoin(given: Layer): string | undefined {
  const hosts = joinIn(given).map((place) => hostIn(String(place)));
  if (hosts.length === 0 || !hosts.every(isLoopbackHost)) return undefined;
  return hosts[0] === '::1' ? '::1' : '127.0.0.1';
}

/**
 * A cluster whose addresses are all IPv6 cannot form on `0.0.0.0`, so its members listen on `::`. With any name or IPv4
 * address, or with no member to dial it, a member may work over IPv4. It must not start to listen on IPv6, where it may have
 * no firewall.
 */
function ipv6Wildcard(given: Layer): string | undefined {
  const { advertise_addr } = given.values;
  const listed = peersIn(given).map((peer) => (isTree(peer) ? peer.address : undefined));
  const addresses = advertise_addr === undefined ? listed : [advertise_addr, ...listed];
  const isStatic = (valueAt(given.values, ['discovery', 'type']) ?? 'static') === 'static';
  const isDialled = listed.length > 0 || joinIn(given).length > 0 || !isStatic;
  if (!isDialled || addresses.length === 0 || !addresses.every(needsIpv6)) return undefined;
  return addresses.every((address) => address === '::1') ? '::1' : '::';
}

/** The wildcard `::` is not dialled, and `::ffff:10.0.0.1` is dialled over IPv4. */
function needsIpv6(address: unknown): boolean {
  return typeof address === 'string' && isIPv6(address) && !/^::(ffff:.*)?$/i.test(address);
}
