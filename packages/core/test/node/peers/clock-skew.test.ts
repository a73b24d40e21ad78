import { describe, expect, it } from 'vitest';
import { ClockSkew } from '../../../src/node/peers/state/clock-skew.js';

const reading = (now: number, wall: number, startedAt = 1) => ({ now, wall, startedAt });

describe('another node’s clocks', () => {
  it('are reported with only the part of their offset that network delay cannot explain', () => {
    const skew = new ClockSkew();
    skew.compare(reading(0, 10_300), reading(0, 10_000), 200);
    expect(skew.wallMs).toBe(300);
    skew.compare(reading(0, 9_950), reading(0, 10_000), 200);
    expect(skew.wallMs).toBe(0);
    skew.compare(reading(0, 8_000), reading(0, 10_000), 200);
    expect(skew.wallMs).toBe(-1_800);
  });

  it('are reported as drifting after running faster for half a minute', () => {
    const skew = new ClockSkew();
    skew.compare(reading(500, 0), reading(1_000, 0), 2);
    skew.compare(reading(11_500, 0), reading(11_000, 0), 2);
    expect(skew.drift).toBe(0);
    skew.compare(reading(105_500, 0), reading(101_000, 0), 2);
    expect(skew.drift).toBeCloseTo(0.05, 3);
  });

  it('are measured afresh after the node has restarted', () => {
    const skew = new ClockSkew();
    skew.compare(reading(500, 0, 1), reading(1_000, 0), 2);
    skew.compare(reading(3, 0, 2), reading(101_000, 0), 2);
    expect(skew.drift).toBe(0);
  });
});
