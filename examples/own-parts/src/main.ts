import { type JoinedCluster, joinCluster } from '@raft/node';
import { backUp, restore } from './backups.js';
import { host, startMember } from './member.js';

const usage = `usage: node main.js COMMAND
  serve FOLDER ID PORT ADMIN_PORT    needs the variable CLUSTER_SECRET
  restore FOLDER ID PORT FILE
  backup ADMIN_PORT FILE
  set ADMIN_PORT KEY VALUE
  get ADMIN_PORT KEY`;

async function serve(folder: string, id: string, port: string, adminPort: string): Promise<string> {
  const secret = process.env.CLUSTER_SECRET;
  if (!secret) throw new Error('set CLUSTER_SECRET to the same random text for all members');
  const { stop } = await startMember({ folder, id, port: Number(port) }, Number(adminPort), secret);
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop());
  // npm repeats a Ctrl-C at once. Only a later one kills.
  process.once('SIGINT', () => setTimeout(() => process.removeAllListeners('SIGINT'), 1_000).unref());
  return `${id} serves ${host}:${adminPort}`;
}

async function withMap(adminPort: string, use: (kv: JoinedCluster['kv']) => Promise<unknown>): Promise<unknown> {
  const { kv, stop } = await joinCluster({ endpoints: [`${host}:${adminPort}`] });
  return use(kv).finally(() => stop());
}

const commands = new Map<string, (...args: string[]) => Promise<unknown>>([
  ['serve', serve],
  ['restore', (folder, id, port, file) => restore({ folder, id, port: Number(port) }, file)],
  ['backup', (adminPort, file) => backUp(`${host}:${adminPort}`, file)],
  ['set', (adminPort, key, value) => withMap(adminPort, (kv) => kv.set(key, value))],
  ['get', (adminPort, key) => withMap(adminPort, async (kv) => (await kv.get(key))?.value)],
]);

try {
  const [name = '', ...args] = process.argv.slice(2);
  const command = commands.get(name);
  if (command?.length !== args.length) throw new Error(usage);
  console.log(await command(...args));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
