/** `npm run example:sqlite`: runs three members until Ctrl-C, and then removes their data. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../processes/ports.mjs';
import { Program } from '../processes/program.mjs';

const folder = await mkdtemp(join(tmpdir(), 'raft-sqlite-'));
const ports = await freePorts(9);
const peers = `a=127.0.0.1:${ports[6]},b=127.0.0.1:${ports[7]},c=127.0.0.1:${ports[8]}`;
const members = ['a', 'b', 'c'].map((id, i) => {
  const flags = { id, peers, dir: join(folder, id), port: ports[i], 'admin-port': ports[3 + i] };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  return new Program(
    process.execPath,
    [join(import.meta.dirname, '../../examples/sqlite/dist/main.js'), 'serve', ...args],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
});
const stopAll = () => Promise.all(members.map((member) => member.kill('SIGTERM')));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => void stopAll());

try {
  for (const member of members) console.log((await member.prints(/.* serves .*/, 180_000))[0]);
  const [a, b, c] = ports.map((port) => `http://127.0.0.1:${port}`);
  console.log(`
Restock at a:  curl ${a}/restock --json '{"sku":"tea","description":"Green tea","quantity":10}'
Kill a:        kill -9 ${members[0]?.child.pid}
Order at b:    curl ${b}/order --json '{"sku":"tea","quantity":3}' -H 'Idempotency-Key: first'
Read at c:     curl '${c}/product?sku=tea'
Ctrl-C stops everything.`);
  for (const member of members) await member.exited;
} finally {
  await stopAll();
  await rm(folder, { recursive: true });
}
