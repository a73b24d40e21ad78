import { Program } from '../../processes/program.mjs';

/** Wine loads modules several times more slowly than Linux. */
export const startTimeoutMs = 180_000;

/** Starts Node. Its output is passed on, for the report of a failed check. @param {string[]} args */
export function node(...args) {
  const program = new Program(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
  for (const stream of [program.child.stdout, program.child.stderr])
    stream?.on('data', (text) => process.stdout.write(text));
  return program;
}

/** Resolves with a process that has joined `dir`. Any message makes it stop gracefully. @param {string} dir */
export async function joined(dir) {
  const source = `import { joinCluster } from '@raft/node';
    const { stop } = await joinCluster({ dir: process.argv[1] });
    process.once('message', () => stop());
    console.log('joined');`;
  const program = node('--input-type=module', '-e', source, dir);
  await program.prints(/joined\n/, startTimeoutMs);
  return program;
}
