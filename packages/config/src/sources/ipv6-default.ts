import { isIPv6 } from 'node:net';
import { isTree, valueAt } from '../path.js';
import type { Layer } from './layer.js';
import { merged } from './merge.js';

/**
 * A cluster whose addresses are all IPv6 cannot form on the default `0.0.0.0`, so its members listen on `::`. With any
 * name or IPv4 address, or with nobody to dial it, a member may work over IPv4. It must not start to listen on IPv6,
 * where it may have no firewall.
 */
export function withIpv6Default(given: Layer): Layer {
  const { bind_addr, advertise_addr, peers } = given.values;
  if (bind_addr !== undefined) return given;
  const listed = Array.isArray(peers) ? peers.map((peer: unknown) => (isTree(peer) ? peer.address : undefined)) : [];
  const addresses = advertise_addr === undefined ? listed : [advertise_addr, ...listed];
  const hasOthers = listed.length > 1 || (valueAt(given.values, ['discovery', 'type']) ?? 'static') !== 'static';
  if (!hasOthers || addresses.length === 0 || !addresses.every(needsIpv6)) return given;
  const values = { bind_addr: addresses.every((address) => address === '::1') ? '::1' : '::' };
  return merged([given, { values, originOf: (path) => given.originOf(path) }]);
}

/** The wildcard `::` is not dialled, and `::ffff:10.0.0.1` is dialled over IPv4. */
function needsIpv6(address: unknown): boolean {
  return typeof address === 'string' && isIPv6(address) && !/^::(ffff:.*)?$/i.test(address);
}
