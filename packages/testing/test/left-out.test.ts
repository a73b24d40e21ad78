import { discoveryConformance } from '@raft/testing/discovery';
import { storageConformance, storageKillTest } from '@raft/testing/storage';
import { transportConformance } from '@raft/testing/transport';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { collect } from './audit/collect.js';

const unused = (): never => expect.unreachable();
const part = { name: 'a part', setup: unused, storage: unused, teardown: unused };
const leftOut = (kit, options): string => collect((runner) => kit(options, runner)).skipped.join('\n');

describe('a kit lists what it leaves out, and how to turn it on', () => {
  it('for a store', () => {
    expect(leftOut(storageConformance, part)).toMatch(
      /kills.*storageKillTest.*\nsyncs.*storageSyncTest.*\ntorn.*tornWrites/,
    );
    const subject = { ...part, capabilities: { child: unused, tornWrites: unused } };
    collect((runner) => storageKillTest(subject, {}, runner));
    expect(leftOut(storageConformance, subject)).not.toMatch(/kills|torn|between processes/);
    const groups = [];
    const { skipped } = collect(({ it }) =>
      storageConformance(subject, { it, describe: (_, define) => groups.push(define) }),
    );
    // As Vitest does, once the whole file has run.
    for (const define of groups) define();
    expect(skipped.join('\n')).toMatch(/^syncs.*lost writes/s);
  });

  it('for a store whose kill test comes later, under a runner that defines groups at once', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const subject = { ...part, capabilities: { child: unused } };
    const { tests, skipped } = collect((runner) => {
      storageConformance(subject, runner);
      storageKillTest(subject, {}, runner);
    });
    expect(skipped.join('\n')).toMatch(/^torn.*lost writes/s);
    await tests.get('a process warning names any further check that is left out')();
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/syncs to disk.*storageSyncTest/)]]);
  });

  it('for a store that may be on a server', () => {
    expect(leftOut(storageConformance, part)).toMatch(/lock after a reconnect.*outage.*\n.*loses its response.*outage/);
    expect(leftOut(storageConformance, { ...part, capabilities: { outage: unused } })).not.toMatch(/outage/);
  });

  it('for a transport', () => {
    expect(leftOut(transportConformance, part)).toMatch(/^TLS: .*set the option certificates/);
    expect(leftOut(transportConformance, { ...part, capabilities: { tcp: false } })).toMatch(
      /at most once: .*capabilities.tcp/,
    );
    expect(leftOut(transportConformance, { ...part, certificates: unused })).not.toMatch(/set the option|turn on/);
  });

  it('for a discovery', () => {
    expect(leftOut(discoveryConformance, part)).toMatch(/set the option ttlMs.*set the option outage/s);
    expect(leftOut(discoveryConformance, { ...part, outage: unused, ttlMs: 0 })).toBe('');
  });
});
