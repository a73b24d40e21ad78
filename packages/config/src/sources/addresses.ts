import { isIP } from 'node:net';
import { isLoopbackHost } from '@raft/base/helpers';
import { isTree, type Path, pathText, type Tree } from '../path.js';
import type { Finding, Layer, Report } from './layer.js';

/** The address keys of each section, with the key of their port. */
const portKeys: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '': { bind_addr: 'bind_port', advertise_addr: 'advertise_port' },
  admin_api: { bind_addr: 'bind_port' },
  etcd_api: { bind_addr: 'bind_port' },
  peers: { address: 'port' },
};

const hostAndPort = /^(?:\[([^\]]+)\]|([^:]*))(?::(\d+))?$/;

/** Moves the port of `host:port` or `[::1]:port` to its own key. */
export function withSplitPorts(
  section: Tree,
  path: Path,
  reject: (name: string, finding: Pick<Finding, 'found' | 'must'>) => void,
): Tree {
  const result = { ...section };
  for (const [addressKey, portKey] of Object.entries(
    portKeys[pathText(path.filter((part) => typeof part === 'string'))] ?? {},
  )) {
    const address = section[addressKey];
    const [matched, ipv6, host, port] = (typeof address === 'string' && hostAndPort.exec(address)) || [];
    if (!matched) continue;
    // `:7000` is how Go programs listen on every address.
    result[addressKey] = ipv6 ?? (host === '' && addressKey === 'bind_addr' ? '0.0.0.0' : host);
    if (port === undefined) continue;
    result[portKey] ??= Number(port);
    if (result[portKey] === Number(port)) continue;
    reject(addressKey, { found: `has the port ${Number(port)}`, must: `agree with ${portKey}: remove one of the two` });
  }
  return result;
}

/** Reads `id=host:port`, `id@host:port` or `host:port`. */
export function peerOf(text: string): Tree {
  const [, id, address = text] = /^([^=@]*)[=@](.*)$/.exec(text) ?? [];
  return id === undefined ? { address } : { id, address };
}

/** Gives ids to peers that have only an address, if `node_id` shows how the nodes are named. */
export function withPeerIds(layer: Layer, report: Report): Layer {
  const { peers, node_id: nodeId } = layer.values;
  if (!Array.isArray(peers) || typeof nodeId !== 'string') return layer;
  const lacksId = (peer: unknown): peer is Tree => isTree(peer) && !('id' in peer) && typeof peer.address === 'string';
  const unnamed = peers.filter(lacksId);
  if (unnamed.length === 0) return layer;
  const namings: ((peer: Tree) => string | undefined)[] = [
    ({ address }) => String(address),
    ({ address }) => (isIP(String(address)) === 0 ? String(address).split('.')[0] : undefined),
    (peer) => (peers.length === 1 && isOwnAddress(peer, layer.values) ? nodeId : undefined),
  ];
  const idOf = namings.find((naming) => unnamed.every(naming) && unnamed.some((peer) => naming(peer) === nodeId));
  if (idOf === undefined) {
    const path = ['peers', peers.indexOf(unnamed[0])];
    const must = 'name the node_id of that member: write ID=host:port, or { id, address, port }';
    report({ path, found: 'has no id', must, ...layer.originOf(path) });
  }
  const named = idOf && peers.map((peer: unknown) => (lacksId(peer) ? { id: idOf(peer), ...peer } : peer));
  return { values: { ...layer.values, peers: named }, originOf: (path) => layer.originOf(path) };
}

/** The only peer may be another node, listed in the hope of joining it. Taking it for this one would bootstrap a second cluster. */
function isOwnAddress(
  { address, port }: Tree,
  { bind_addr, bind_port, advertise_addr, advertise_port }: Tree,
): boolean {
  const isOwnHost = address === advertise_addr || address === bind_addr || isLoopbackHost(String(address));
  return isOwnHost && port === (advertise_port ?? bind_port ?? port);
}
