/** A virtual machine without a network device: Debian's kernel and BusyBox, with this Node.js and this checkout. */
import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { unpack } from '../../services/apt.mjs';
import { privileges } from '../../services/privileges.mjs';
import { tool } from './disk.mjs';

export const cache = join(root, '.cache', 'power');
const debian = join(cache, 'debian');
const success = 'all subjects are recorded';
const timeoutMs = 3_600_000;

/** @param {string} scratch */
async function download(scratch) {
  const target = join(scratch, 'debian');
  const packages = ['linux-image-cloud-amd64', 'busybox-static'];
  await unpack({ packages, suite: 'bookworm', dependencies: /^linux-image-\d/ }, { target, scratch });
  const kernel = readdirSync(join(target, 'boot')).find((name) => name.startsWith('vmlinuz'));
  renameSync(join(target, `boot/${kernel}`), join(target, 'vmlinuz'));
  renameSync(target, debian);
}

/** Under emulation, V8's optimizing compilers cost more than they save. @param {string[]} names */
const initScript = (names) => `#!/bin/busybox sh
/bin/busybox mount -t proc proc /proc; mount -t devtmpfs dev /dev; mount -t tmpfs tmp /run; mkdir /run/disk
for name in virtio virtio_ring virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci virtio_blk; do
  insmod /lib/modules/*/kernel/drivers/*/$name.ko
done
hostname localhost; ip link set lo up
set -- /dev/vd?; for name in ${names.join(' ')}; do ln -s $1 /dev/subject-$name; shift; done
NO_COLOR=1 TMPDIR=/run '${process.execPath}' --no-opt --no-maglev --no-sparkplug /app/tooling/verify/power/record.mjs ${names.join(' ')} && echo ${success}
reboot -f
`;

/** Returns the image. @param {string} scratch @param {string[]} names */
function buildRoot(scratch, names) {
  const tree = join(scratch, 'root');
  tool('cp', '-al', debian, tree);
  for (const name of ['app', 'dev', 'proc', 'run']) mkdirSync(join(tree, name));
  const parts = ['package.json', 'node_modules', 'apps', 'examples', 'packages', 'tooling'];
  tool('cp', '-al', ...parts.map((name) => join(root, name)), join(tree, 'app'));
  // Most of the time for the image would go into files that no program loads.
  tool('find', tree, '-type', 'f', '-regextype', 'egrep', '-regex', '.*[.](map|d[.][cm]?ts|md|cc|[acho])', '-delete');
  const libraries = tool('ldd', process.execPath).match(/\/.*(?= \(0x)/g) ?? [];
  // Addons need this part of the C library too.
  for (const file of [process.execPath, ...libraries, '/lib/x86_64-linux-gnu/librt.so.1'])
    cpSync(file, join(tree, file), { dereference: true });
  writeFileSync(join(tree, 'init'), initScript(names), { mode: 0o755 });
  tool('mkfs.ext4', '-O', '^has_journal', '-d', tree, `${tree}.img`, '8G');
  rmSync(tree, { recursive: true });
  return `${tree}.img`;
}

/**
 * Boots once, and runs each subject on its drive.
 * @param {{ names: string[], drives: string[], scratch: string, log: (line: string) => void }} plan `scratch` is in `cache`
 */
export async function recordInGuest({ names, drives, scratch, log }) {
  if (!existsSync(debian)) await download(scratch);
  const kernel = 'console=ttyS0 quiet panic=-1 mitigations=off no_timer_check cryptomgr.notests init_on_alloc=0';
  const [file = '', ...args] = [
    ...privileges(false),
    ...'qemu-system-x86_64 -accel tcg -cpu Haswell,check=off -m 2048 -nic none -nodefaults -display none -no-reboot'.split(
      ' ',
    ),
    // The guest's clock counts instructions, so that a busy host causes no timeouts in it.
    ...['-icount', 'shift=0', '-serial', 'stdio'],
    // This kernel needs no initial RAM disk for NVMe.
    ...['-kernel', join(debian, 'vmlinuz'), '-append', `${kernel} root=/dev/nvme0n1 rootwait init=/init`],
    ...[
      '-drive',
      `file=${buildRoot(scratch, names)},format=raw,if=none,id=root`,
      '-device',
      'nvme,drive=root,serial=root',
    ],
    ...drives.flatMap((drive) => ['-drive', drive]),
  ];
  const qemu = new Program(file, args, { timeout: timeoutMs });
  if (qemu.child.stdout) createInterface(qemu.child.stdout).on('line', (line) => log(`guest: ${line}`));
  const isComplete = (await qemu.succeeds()).includes(success);
  if (!isComplete) throw new Error('the guest ended before it had run all subjects: see its output above');
}
