import { it } from 'vitest';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';

const joining = `await raft.joinCluster(options).then(() => console.log('joined'), (error) => {
  console.log('rejected:', error.message);
  process.on('beforeExit', () => console.log('nothing is left'));
});`;

function restricted(options: object, ...allowed: string[]) {
  const flags = ['fs-read=*', 'fs-write=*', ...allowed].map((name) => `--allow-${name}`);
  return program(options, joining, ['--permission', ...flags]);
}

it('a process runs its member without --allow-net, and is told that it needs the flag to share one', async () => {
  const options = { dir: newFolder(), config: quiet };
  await using first = restricted(options, 'worker');
  await first.prints(/joined/);
  await using second = restricted(options, 'worker');
  await second.prints(/rejected: .*another process runs it.*--allow-net[\s\S]*nothing is left/);
  await using third = restricted(options, 'worker', 'net');
  await third.prints(/joined/);
}, 60_000);

it.each([
  ['a member', () => ({ dir: newFolder() }), [], '--allow-worker'],
  ['a member without a thread', () => ({ dir: newFolder(), thread: false }), ['net'], 'Start without --permission'],
  ['a client of an address', () => ({ endpoints: '127.0.0.1:1' }), ['worker'], '--allow-net'],
  ['a client of a name', () => ({ endpoints: 'localhost:1' }), ['worker'], '--allow-net'],
])(
  '%s that lacks a permission is rejected with the next step',
  async (_, optionsOf, allowed, step) => {
    await using app = restricted(optionsOf(), ...allowed);
    await app.prints(new RegExp(`rejected: (?!no node).*${step}[\\s\\S]*nothing is left`));
  },
  60_000,
);
