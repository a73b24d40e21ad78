import { sh } from '../../processes/isolated.mjs';

/** The address of the bridge, at which pods reach the API server. */
export const gateway = '10.244.0.1';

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
