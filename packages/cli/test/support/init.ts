import { execFileSync } from 'node:child_process';
import { freeBaseFor } from '../../src/launcher/index.js';

/** The flags that give three nodes of `raft init` free ports. */
export async function freePortFlags() {
  const layout = (_: number, base: number) =>
    [0, 1, 2].map((i) => ({
      id: `n${i}`,
      host: '127.0.0.1',
      adminPort: base + i,
      raftPort: base + 10 + i,
      httpPort: base + 20 + i,
    }));
  const base = await freeBaseFor(layout, 3);
  return ['--admin-port', base, '--peer-port', base + 10, '--etcd', base + 20].map(String);
}

/** What a shell gets from `admin.env`. */
export function variablesOf(file: string) {
  const lines = execFileSync('sh', ['-c', '. "$0" && env | grep ^RAFT_', file], { encoding: 'utf8', env: {} });
  return Object.fromEntries(
    lines
      .trim()
      .split('\n')
      .map((line) => line.split('=')),
  );
}
