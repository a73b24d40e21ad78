import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Program } from '../../processes/program.mjs';
import { root as checkout } from '../../scripts/lib/workspace.mjs';

/**
 * @typedef {object} Container
 * @property {string} folder  For its root directory.
 * @property {string} network  A network namespace.
 * @property {number} user
 * @property {Record<string, string>} mounts  A directory or file of this machine for each path in the container.
 * @property {Record<string, string>} env
 * @property {string} [hosts]  Further lines of its /etc/hosts.
 * @property {string} [node]  The program `node` in it. Default: this one.
 */

/**
 * Runs a command as a container would: unprivileged, in its network namespace, and with a root directory that has only
 * the system's programs and its own volumes.
 * @param {Container} container
 * @param {readonly string[]} command
 * @param {string} [log] the file for its output. Default: pipes
 */
export function runIn({ folder, network, user, mounts, env, hosts = '', node = process.execPath }, command, log) {
  const root = join(folder, 'root');
  const system = ['/usr', '/bin', '/lib', '/lib64', '/dev', '/proc'].filter((path) => existsSync(path));
  const all = { ...Object.fromEntries(system.map((path) => [path, path])), '/node': dirname(dirname(node)), ...mounts };
  mkdirSync(join(root, 'etc'), { recursive: true });
  writeFileSync(join(root, 'etc/resolv.conf'), 'nameserver 127.0.0.1\n');
  writeFileSync(join(root, 'etc/hosts'), `127.0.0.1 localhost\n${hosts}`);
  for (const path of Object.keys(all)) mkdirSync(join(root, path), { recursive: true });
  // The mounts exist only in the process's own mount namespace.
  const script = [
    ...Object.entries(all).map(([path, source]) => `mount --rbind '${source}' '${join(root, path)}'`),
    `exec chroot --userspec=${user}:${user} '${root}' "$@"`,
  ].join('\n');
  const output = log === undefined ? 'pipe' : openSync(log, 'a');
  const args = [
    `--net=${network}`,
    'unshare',
    '--mount',
    '--propagation=private',
    'sh',
    '-ec',
    script,
    'sh',
    ...command,
  ];
  const PATH = '/node/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  const program = new Program('nsenter', args, { env: { PATH, ...env }, stdio: ['ignore', output, output] });
  if (output !== 'pipe') closeSync(output);
  return program;
}

/**
 * The exit code and output of a command.
 * @param {Container} container
 * @param {readonly string[]} command
 */
export async function outputIn(container, command) {
  const program = runIn(container, command);
  return { ...(await program.exited), output: program.output };
}

/** The arguments of the Dockerfile's last instruction of this name. @param {string} name */
export function dockerInstruction(name) {
  const lines = readFileSync(join(checkout, 'deploy/Dockerfile'), 'utf8').split('\n');
  return lines.findLast((line) => line.startsWith(`${name} `))?.slice(name.length + 1) ?? '';
}
