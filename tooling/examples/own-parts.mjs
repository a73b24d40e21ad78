/** `npm run example:own-parts`: runs three members until Ctrl-C, and then removes their data. */
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { freePorts } from '../processes/ports.mjs';
import { Program } from '../processes/program.mjs';

const main = relative('.', join(import.meta.dirname, '../../examples/own-parts/dist/main.js'));
const folder = mkdtempSync(join(tmpdir(), 'raft-own-parts-'));
const env = { ...process.env, CLUSTER_SECRET: randomUUID() };
const ports = await freePorts(6);
const members = ['a', 'b', 'c'].map((id, i) => {
  const args = [main, 'serve', folder, id, `${ports[3 + i]}`, `${ports[i]}`];
  return new Program(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
});
const interrupted = new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));

async function run() {
  await Promise.all(members.map(async (member) => console.log((await member.prints(/.* serves .*/, 180_000))[0])));
  console.log(`
Write at a:  node ${main} set ${ports[0]} greeting hello
Kill a:      kill -9 ${members[0]?.child.pid}
Read at b:   node ${main} get ${ports[1]} greeting
Back up:     node ${main} backup ${ports[2]} cluster.backup
The stores and the registry are in ${folder}. Ctrl-C stops everything.`);
  await Promise.all(members.map(({ exited }) => exited));
}

try {
  await Promise.race([run(), interrupted]);
} finally {
  await Promise.all(members.map((member) => member.kill('SIGTERM')));
  rmSync(folder, { recursive: true });
}
