import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { joinCluster } from '../../src/index.ts';

class Sum {
  total = 0;
  apply({ command }) {
    this.total += command;
    return this.total;
  }
  query() {
    return this.total;
  }
  async *snapshot() {
    yield Buffer.from(String(this.total));
  }
  async restore(bytes) {
    this.total = Number(await text(bytes));
  }
}

/** Runs a member that adds 40 beside the map, and returns its warnings. */
async function warningsOf(dir, sum) {
  const lines = [];
  await using member = await joinCluster({ dir, thread: false, machines: { sum }, logger: recordingLogger(lines) });
  await member.machines.sum.apply(40);
  return lines.map(({ message }) => message).filter((message) => message.includes("the state machine 'sum'"));
}

it('an instance beside the map causes a warning if another member has used it, unless a snapshot replaces its state', async () => {
  const dir = newFolder();
  const sum = new Sum();
  expect(await warningsOf(dir, sum)).toEqual([]);
  expect(await warningsOf(dir, sum)).toEqual([]);
  expect(await warningsOf(newFolder(), sum)).toEqual([expect.stringContaining('already used this instance')]);
});

it('a restore beside the map causes a warning if it still reads after it has resolved', async () => {
  class Early extends Sum {
    restore(bytes) {
      super.restore(bytes).catch(() => {});
    }
  }
  const dir = newFolder();
  await warningsOf(dir, Early);
  expect(await warningsOf(dir, Early)).toEqual([expect.stringContaining('still reading')]);
});

it('the error of a state machine beside the map names that state machine', async () => {
  class Broken extends Sum {
    apply() {
      throw new TypeError('a bug');
    }
  }
  const machines = { sum: Sum, broken: Broken };
  const member = await joinCluster({ dir: newFolder(), thread: false, machines, logger: recordingLogger([]) });
  const closed = expect(member.closed).rejects.toThrow(
    /apply\(\) of the state machine failed on entry \d+, in 'broken': a bug/,
  );
  await member.machines.sum.apply(1);
  await member.machines.broken.apply(1, { timeoutMs: 2_000 }).catch(() => {});
  await closed;
});
