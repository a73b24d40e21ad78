import { mkdirSync, writeFileSync } from 'node:fs';
import { sh } from '../../processes/isolated.mjs';
import { zone } from '../../services/index.mjs';

/** @typedef {'ipv4' | 'ipv6' | 'dual'} Family */

/** A host has a number from 10 to 99, which is the end of each of its addresses. @param {number} number */
export const ipv4 = (number) => `10.77.0.${number}`;
/** @param {number} number */
export const ipv6 = (number) => `fd77::${number}`;
/** It follows the IP address, as with Docker, so that no neighbour cache is stale after a move. @param {number} number */
const mac = (number) => `02:77:00:00:00:${number}`;

/** The numbers of the bridge itself. The second name server never responds. */
export const nameServers = { working: 53, dead: 54 };

/** Hosts as network namespaces on one bridge. Only inside `runIsolated`, so that nothing of it outlasts the process. */
export class Network {
  /** The number of each host. @type {Map<string, number>} */
  numbers = new Map();
  #family;

  /** @param {Family} family */
  constructor(family) {
    if (process.pid !== 1) throw new Error('this program must be started by `npm run verify`');
    this.#family = family;
    // With systemd, /etc/resolv.conf is a link into /run. It needs a target, for each host to mount its own file over it.
    sh(`target=$(readlink -m /etc/resolv.conf)
      mount -t tmpfs tmpfs /run
      case $target in /run/*) mkdir -p "$(dirname "$target")"; touch "$target"; esac
      ip link set lo up
      ip link add lan type bridge
      ip link set lan address ${mac(nameServers.working)} up
      ip address add ${ipv4(nameServers.working)}/24 dev lan
      ip address add ${ipv4(nameServers.dead)}/24 dev lan
      ip address add ${ipv6(nameServers.working)}/64 dev lan nodad`);
  }

  /** The folder of a host's files. @param {string} host */
  folderOf = (host) => `/run/hosts/${host}`;

  /** @param {number} number */
  addressesOf = (number) => [
    ...(this.#family === 'ipv6' ? [] : [ipv4(number)]),
    ...(this.#family === 'ipv4' ? [] : [ipv6(number)]),
  ];

  /** @param {string} host */
  numberOf(host) {
    const number = this.numbers.get(host);
    if (number === undefined) throw new Error(`there is no host ${host}`);
    return number;
  }

  /** @param {string} host @param {number} number */
  add(host, number) {
    mkdirSync(this.folderOf(host), { recursive: true });
    this.setResolver(host);
    this.setHostsFile(host);
    writeFileSync(`${this.folderOf(host)}/nsswitch.conf`, 'passwd: files\ngroup: files\nhosts: files dns\n');
    sh(`ip netns add ${host}
      ip link add to-${host} type veth peer name eth0 netns ${host}
      ip link set to-${host} master lan up`);
    this.run(host, 'ip link set lo up; ip link set eth0 up');
    this.setNumber(host, number);
  }

  /** @param {string} host @param {{ before?: string, after?: string }} [lines] around the usual ones of resolv.conf */
  setResolver(host, { before = '', after = '' } = {}) {
    const [server] = this.addressesOf(nameServers.working);
    writeFileSync(`${this.folderOf(host)}/resolv.conf`, `${before}\nnameserver ${server}\nsearch ${zone}\n${after}\n`);
  }

  /** @param {string} host @param {string} [lines] */
  setHostsFile(host, lines = '') {
    writeFileSync(`${this.folderOf(host)}/hosts`, `127.0.0.1 localhost\n::1 localhost\n${lines}\n`);
  }

  /** @param {string} host @param {number} number */
  setNumber(host, number) {
    this.numbers.set(host, number);
    const added = this.addressesOf(number).map(
      (address) => `ip address add ${address.includes(':') ? `${address}/64 nodad` : `${address}/24`} dev eth0`,
    );
    this.run(
      host,
      ['ip address flush dev eth0 scope global', `ip link set eth0 address ${mac(number)}`, ...added].join('\n'),
    );
  }

  /** Takes a host off the bridge, which neither it nor the others are told. @param {string} host */
  disconnect(host) {
    sh(`ip link set to-${host} nomaster`);
  }

  /** @param {string} host */
  connect(host) {
    sh(`ip link set to-${host} master lan`);
  }

  /**
   * Makes calls to an address wait for their timeout when no host has it, as they do behind a router. On a plain LAN, the failed
   * ARP request ends them sooner.
   * @param {number} number
   */
  hideAbsenceOf(number) {
    const lines = this.addressesOf(number).map(
      (address) => `ip neigh replace ${address} lladdr ${mac(number)} dev eth0`,
    );
    for (const [host, own] of this.numbers) if (own !== number) this.run(host, lines.join('\n'));
  }

  /** Replaces a host's firewall. @param {string} host @param {{ input?: string[], output?: string[] }} [rules] of nftables */
  setFirewall(host, { input = [], output = [] } = {}) {
    const chains = Object.entries({ input, output }).map(
      ([hook, rules]) => `chain ${hook} {\ntype filter hook ${hook} priority 0\n${rules.join('\n')}\n}`,
    );
    const file = `${this.folderOf(host)}/firewall`;
    writeFileSync(file, `flush ruleset\ntable inet firewall {\n${chains.join('\n')}\n}\n`);
    this.run(host, `nft -f ${file}`);
  }

  /** Runs a script, without single quotes, in a host's network. @param {string} host @param {string} script */
  run = (host, script) => sh(`nsenter --net=/run/netns/${host} sh -ec '${script}'`);

  /**
   * The arguments of `nsenter` that run Node on a host, with the host's own files in /etc. `ip netns exec` would need those in the
   * machine's /etc/netns.
   * @param {string} host
   */
  nodeOn(host) {
    const mounts = `for file in resolv.conf hosts nsswitch.conf; do mount --bind ${this.folderOf(host)}/$file /etc/$file; done`;
    return [
      `--net=/run/netns/${host}`,
      'unshare',
      '--mount',
      'sh',
      '-ec',
      `${mounts}; exec "$@"`,
      'sh',
      process.execPath,
    ];
  }
}
