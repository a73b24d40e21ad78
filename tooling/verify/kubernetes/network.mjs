import { execFileSync } from 'node:child_process';
import { Program } from '../../processes/program.mjs';

/** The address of the bridge, at which pods reach the API server. */
export const gateway = '10.244.0.1';

/** @param {string} script */
export const sh = (script) => execFileSync('sh', ['-ec', script], { encoding: 'utf8' });

/**
 * Runs a Node program in network, mount and process namespaces of its own: it reaches nothing outside, and all that it
 * starts ends with it. Needs root. Resolves with the program's one message.
 * @param {string} program
 * @param {string[]} args
 * @returns {Promise<Record<string, unknown>>}
 */
export async function runIsolated(program, args) {
  if (process.getuid?.() !== 0) throw new Error('this check creates network namespaces: run it as root');
  const unshare = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const { child, exited } = new Program(
    'setpriv',
    ['--pdeathsig=KILL', '--', ...unshare, process.execPath, program, ...args],
    {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    },
  );
  /** @type {Record<string, unknown>} */
  let result = { passed: false, error: 'the check ended without a result' };
  child.on('message', (message) => {
    result = /** @type {Record<string, unknown>} */ (message);
  });
  await exited;
  return result;
}

/** Only inside `runIsolated`. */
export function createBridge() {
  if (process.pid !== 1) throw new Error('this program must be started by `npm run verify`');
  sh(`mount -t tmpfs tmpfs /run
    ip link set lo up
    ip link add pods type bridge
    ip link set pods address 02:00:00:00:00:01 up
    ip address add ${gateway}/24 dev pods
    ip address add fd00:244::1/64 dev pods nodad`);
}

/**
 * A network namespace on the bridge.
 * @param {number} host from 2 to 254
 */
export function attach(host) {
  const [name, v4, v6] = [`pod${host}`, `10.244.0.${host}`, `fd00:244::${host}`];
  sh(`ip netns add ${name}
    ip link add ${name} type veth peer name eth0 netns ${name}
    ip link set ${name} master pods up
    nsenter --net=/run/netns/${name} sh -ec 'ip link set lo up; ip link set eth0 up
      ip address add ${v4}/24 dev eth0; ip address add ${v6}/64 dev eth0 nodad'`);
  return {
    namespace: `/run/netns/${name}`,
    v4,
    v6,
    detach: () => sh(`ip link delete ${name}; ip netns delete ${name}`),
  };
}
