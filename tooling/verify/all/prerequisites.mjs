/** What a long check can need from the machine. Only a prerequisite that is not met can skip a check. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';

/**
 * @typedef {object} Prerequisite
 * @property {string} what  Completes "needs …".
 * @property {() => boolean} isMet
 * @property {string[]} [packages]  Of Debian. The weekly workflow installs them.
 */

/** @param {string} file */
const isOnPath = (file) => (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, file)));

/** @param {string} file @param {string[]} packages @returns {Prerequisite} */
const program = (file, ...packages) => ({
  what: `${file} (apt-get install ${packages.join(' ')})`,
  isMet: () => isOnPath(file),
  packages,
});

/** @satisfies {Record<string, Prerequisite>} */
export const prerequisites = {
  linux: { what: 'Linux', isMet: () => process.platform === 'linux' },
  x64: { what: 'an x64 processor', isMet: () => process.arch === 'x64' },
  debian: { what: 'Debian, whose servers it unpacks', isMet: () => isOnPath('apt-get') },
  micromamba: { what: 'micromamba', isMet: () => isOnPath('micromamba') },
  root: {
    what: 'root with the right to create namespaces (in a container, --privileged)',
    isMet: () => process.getuid?.() === 0 && spawnSync('unshare', ['--net', '--mount', 'true']).status === 0,
  },
  history: {
    what: 'the whole git history (git fetch --unshallow)',
    isMet: () =>
      spawnSync('git', ['rev-parse', '--is-shallow-repository'], { cwd: root, encoding: 'utf8' }).stdout === 'false\n',
  },
  ip: program('ip', 'iproute2'),
  nft: program('nft', 'nftables'),
  strace: program('strace', 'strace'),
  curl: program('curl', 'curl'),
  qemu: program('qemu-system-x86_64', 'qemu-system-x86'),
  debugfs: program('debugfs', 'e2fsprogs'),
  // Node 26 cannot reserve its heap under Wine 8, which Debian 12 has.
  wine: {
    what: 'Wine 10 or newer (on Debian 13, apt-get install wine wine64)',
    isMet: () => /^wine-[1-9]\d/.test(spawnSync('wine', ['--version'], { encoding: 'utf8' }).stdout ?? ''),
    packages: ['wine', 'wine64'],
  },
};
