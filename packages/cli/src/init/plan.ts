import { isIPv6 } from 'node:net';
import { join, posix, resolve } from 'node:path';
import { hostAndPort, invalidArgument, isLoopbackHost } from '@raft/base/helpers';

export interface InitOptions {
  readonly dir: string;
  readonly clusterId: string;
  readonly peerPort: number;
  readonly adminPort: number;
  readonly etcd?: number;
}

/** One node of a new cluster. */
export interface PlannedNode {
  readonly id: string;
  readonly host: string;
  /** The address to listen on. */
  readonly bind: string;
  readonly ports: { readonly peer: number; readonly admin: number; readonly etcd?: number };
  /** Where its files and its data are on the machine that runs it. */
  readonly configDir: string;
  readonly dataDir: string;
}

/** These names are taken in the directory. */
const reserved = ['ca', 'admin', 'certs', 'data', 'backup-key', 'admin.env'];

function rejectPlan(message: string): never {
  throw invalidArgument(`nothing was written: ${message}`);
}

function parsed(text: string, index: number): Pick<PlannedNode, 'id' | 'host'> {
  // A URL is not quoted, because it may have a password or a token.
  if (/[@?#]/.test(text)) rejectPlan(`node ${index + 1} must be HOST or ID=HOST, without a user, password or query`);
  const [, id = `n${index + 1}`, written = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(text) ?? [];
  const host = written.replace(/^\[(.*)\]$/, '$1');
  if (!/^[A-Za-z0-9][\w.-]{0,63}$/.test(id) || reserved.includes(id.toLowerCase())) {
    rejectPlan(`the id '${id}' must be 1 to 64 of A-Z a-z 0-9 . _ -, and none of ${reserved.join(', ')}`);
  }
  if (!isIPv6(host) && !/^\w[\w.-]*$/.test(host)) {
    rejectPlan(`'${text}' must be HOST or ID=HOST, without a port: see --peer-port and --admin-port`);
  }
  if (/^[0:.]+$/.test(host)) {
    rejectPlan(`${host} is only for listening: give the address at which the others reach ${id}`);
  }
  return { id, host };
}

/** Nodes on this machine run from the directory. The others have the paths of the systemd unit and the image. */
export function planNodes(given: readonly string[], options: InitOptions): PlannedNode[] {
  const nodes = (given.length > 0 ? given : Array<string>(3).fill('127.0.0.1')).map(parsed);
  if (new Set(nodes.map(({ id }) => id.toLowerCase())).size < nodes.length) rejectPlan('every node needs its own id');
  const isLocal = nodes.every(({ host }) => isLoopbackHost(host));
  if (!isLocal && nodes.some(({ host }) => isLoopbackHost(host))) {
    rejectPlan('other machines cannot reach a loopback address: give the address of every machine');
  }
  if (!isLocal && new Set(nodes.map(({ host }) => host.toLowerCase())).size < nodes.length) {
    rejectPlan('every node needs its own machine. For a cluster on this machine, give no hosts');
  }
  const planned = nodes.map(({ id, host }, index): PlannedNode => {
    const step = isLocal ? index : 0;
    const { dir, peerPort, adminPort, etcd } = options;
    const ports = { peer: peerPort + step, admin: adminPort + step, ...(etcd !== undefined && { etcd: etcd + step }) };
    if (isLocal) return { id, host, bind: host, ports, configDir: resolve(dir, id), dataDir: resolve(dir, 'data', id) };
    return {
      id,
      host,
      bind: isIPv6(host) ? '::' : '0.0.0.0',
      ports,
      configDir: '/etc/raft',
      dataDir: '/var/lib/raft/data',
    };
  });
  const ports = (isLocal ? planned : planned.slice(0, 1)).flatMap((node) => Object.values(node.ports));
  if (new Set(ports).size < ports.length || ports.some((port) => port > 65_535)) {
    rejectPlan(
      `the ports ${ports.join(', ')} must differ, and be at most 65535: see --peer-port, --admin-port and --etcd`,
    );
  }
  return planned;
}

export const runsHere = ({ host }: PlannedNode): boolean => isLoopbackHost(host);

export const fileOf = (node: PlannedNode, name: string): string =>
  (runsHere(node) ? join : posix.join)(node.configDir, name);

export const adminUrlOf = ({ host, ports }: PlannedNode): string => `https://${hostAndPort(host, ports.admin)}`;
