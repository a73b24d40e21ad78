import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { StorageProcess } from './child-process.js';
import { tracedSubjects } from './coverage.js';
import { itWhereAvailable, nodeTestRunner, type TestRunner } from './runner.js';
import { type ChildScript, defaultTimeoutMs, type StorageSubject } from './subject.js';
import { tracedWrites } from './sync-workload.js';
import { intervalsOf, tracedCalls } from './system-calls.js';

/** Why system calls cannot be traced here; `undefined` when they can. */
function whyNoTrace(): string | undefined {
  const { status } = spawnSync('strace', ['-o', '/dev/null', 'true']);
  return status === 0 ? undefined : 'tracing needs strace, and the right to use it (apt-get install strace)';
}

async function traceChild(script: ChildScript, server: number | undefined): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), 'raft-trace-'));
  try {
    const file = join(directory, 'trace');
    const strace = ['strace', '-f', '-y', '-e', tracedCalls, '-o', file];
    const writer = new StorageProcess(script, 'trace', [
      ...strace,
      ...(server === undefined ? [] : ['-p', `${server}`]),
    ]);
    await writer.until(() => writer.lines.at(-1) === `ack ${tracedWrites.length - 1}`);
    // strace stays attached while the server runs. Killing strace does not affect the server.
    await (server === undefined ? writer.end() : writer.kill());
    return readFileSync(file, 'utf8');
  } finally {
    rmSync(directory, { recursive: true });
  }
}

async function assertSyncs(script: ChildScript, server: number | undefined): Promise<void> {
  const intervals = intervalsOf(await traceChild(script, server));
  for (const [n, { written, hasSync, hasSyncAfterWrite }] of intervals.entries()) {
    const what = `${tracedWrites[n]?.name}: batch ${n} was acknowledged`;
    assert.ok(hasSync, `${what} without a sync after the one before`);
    const files = [...written].join(' or ');
    assert.ok(hasSyncAfterWrite || written.size === 0, `${what}, but no sync of ${files} followed the write to it`);
  }
  assert.equal(intervals.length, tracedWrites.length);
}

/**
 * Traces the system calls of a process that makes every kind of synced write, and checks the order: the write to a file,
 * a sync of that file, the acknowledgement. Needs `capabilities.child`, and strace.
 */
export function storageSyncTest<Place>(subject: StorageSubject<Place>, runner: TestRunner = nodeTestRunner): void {
  const child = subject.capabilities?.child;
  assert.ok(child !== undefined, 'the trace of system calls needs capabilities.child');
  tracedSubjects.add(subject);
  runner.describe(`${subject.name}: system calls`, () => {
    itWhereAvailable(runner, {
      name: 'every acknowledgement of a synced batch follows a sync',
      missing: whyNoTrace(),
      run: async () => {
        const place = await subject.setup();
        try {
          await assertSyncs(child(place), subject.capabilities?.server?.());
        } finally {
          await subject.teardown(place);
        }
      },
      timeoutMs: subject.timeoutMs ?? defaultTimeoutMs,
    });
  });
}
