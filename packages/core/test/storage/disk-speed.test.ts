import { afterEach, describe, expect, it, vi } from 'vitest';
import { DiskSpeed } from '../../src/storage/disk-speed.js';

afterEach(() => void vi.useRealTimers());

function paceAfter(...durationsMs: number[]): DiskSpeed {
  const pace = new DiskSpeed();
  for (const ms of durationsMs) pace.record(ms);
  return pace;
}

const quickOnes = Array.from({ length: 100 }, () => 0.2);
const slowOnes = Array.from({ length: 10 }, () => 8);

describe('the classification of a disk as quick or slow', () => {
  it('stays quick after an outlier, turns slow with slow operations, and recovers', () => {
    expect(paceAfter(...quickOnes, 50).isQuick).toBe(true);
    expect(paceAfter(...slowOnes).isQuick).toBe(false);
    expect(paceAfter(...slowOnes, ...quickOnes).isQuick).toBe(true);
  });

  it('still rates a disk as quick after five slow operations in a row, but not when every second operation is slow', () => {
    expect(paceAfter(...quickOnes, 8, 8, 8, 8, 8).isQuick).toBe(true);
    expect(paceAfter(...quickOnes.flatMap((quick) => [8, quick])).isQuick).toBe(false);
  });

  it('rarely blocks the event loop to measure a slow disk again, and returns to quick once the disk has recovered', async () => {
    vi.useFakeTimers();
    const pace = new DiskSpeed();
    let diskMs = 8;
    let blockedMs = 0;
    const blocking = (): void => {
      blockedMs += diskMs;
      vi.advanceTimersByTime(diskMs);
    };
    // A busy event loop: every background operation seems slow.
    const background = async (): Promise<void> => void vi.advanceTimersByTime(10);
    for (let n = 0; n < 1_000; n++) await pace.run(blocking, background);
    expect(blockedMs / 10_000).toBeLessThan(0.015);
    diskMs = 0;
    for (let n = 0; n < 200; n++) await pace.run(blocking, background);
    expect(pace.run(blocking, background)).toBeUndefined();
  });

  it('uses the given time limit', () => {
    const paces = [new DiskSpeed(), new DiskSpeed(2)];
    for (const pace of paces) for (let n = 0; n < 100; n++) pace.record(1.5);
    expect(paces.map(({ isQuick }) => isQuick)).toEqual([false, true]);
  });

  it.each([
    [100, 5_000],
    [3_000, 60_000],
  ])('after one operation has stalled for %i ms, stays slow for %i ms and then returns to quick', (stallMs, slowMs) => {
    vi.useFakeTimers();
    const pace = paceAfter(stallMs, 100, ...quickOnes);
    vi.advanceTimersByTime(slowMs - 1_000);
    expect(pace.isQuick).toBe(false);
    vi.advanceTimersByTime(1_000);
    expect(pace.isQuick).toBe(true);
  });
});
