import { createServer } from 'node:net';

/** One member of a cluster on this machine, and where it listens. */
export interface MemberConfig {
  readonly id: string;
  readonly host: string;
  /** Port of the node-to-node protocol. */
  readonly raftPort: number;
  /** Port for clients. It may be the same as `adminPort`. */
  readonly httpPort: number;
  /** Port of the admin API. */
  readonly adminPort: number;
}

/** The members of a cluster of `count` nodes whose ports are counted from `base`. */
export type Layout = (count: number, base: number) => MemberConfig[];

/** Members on this machine. The first has its ports at these offsets from the base, and each other one port higher. */
export function loopbackLayout(offsets: Readonly<Record<'http' | 'raft' | 'admin', number>>): Layout {
  return (count, base) =>
    Array.from({ length: count }, (_, i) => ({
      id: `node-${i + 1}`,
      host: '127.0.0.1',
      httpPort: base + offsets.http + i,
      raftPort: base + offsets.raft + i,
      adminPort: base + offsets.admin + i,
    }));
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isMember(value: unknown): value is MemberConfig {
  if (!isObject(value)) return false;
  const isPort = (port: unknown): boolean => Number.isInteger(port) && Number(port) > 0 && Number(port) < 65_536;
  const { id, host, raftPort, httpPort, adminPort } = value;
  return typeof id === 'string' && typeof host === 'string' && [raftPort, httpPort, adminPort].every(isPort);
}

/** The ports of these members that are in use already. Throws when this user may not listen on one. */
export async function busyPorts(members: readonly MemberConfig[]): Promise<number[]> {
  const ports = members.flatMap(({ host, httpPort, raftPort, adminPort }) => {
    return [...new Set([httpPort, raftPort, adminPort])].map((port) => ({ host, port }));
  });
  const states = await Promise.all(ports.map(async ({ host, port }) => ((await isFree(host, port)) ? [] : [port])));
  return states.flat();
}

/** Finds a base whose ports are all free, below the ephemeral range so that they stay free. */
export async function freeBaseFor(layout: Layout, count: number): Promise<number> {
  for (let attempt = 0; attempt < 100; attempt++) {
    // Nothing reserves the ports until the members listen, so clusters that start together need many bases to pick from.
    const base = 10_000 + Math.floor(Math.random() * 19_500);
    if ((await busyPorts(layout(count, base))).length === 0) return base;
  }
  throw new Error('no free ports were found between 10000 and 30000');
}

function isFree(host: string, port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'EACCES') reject(new Error(`this user may not listen on port ${port}. Choose a higher --port`));
      else resolve(false);
    });
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}
