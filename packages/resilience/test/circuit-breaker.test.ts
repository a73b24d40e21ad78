import { RaftError } from '@raft/core';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { CircuitBreaker, type CircuitBreakerOptions, type CircuitStatus, Circuits } from '../src/index.js';

const silence = new RaftError('RAFT_CONNECTION_TIMEOUT', 'it says nothing');
const refusal = new RaftError('RAFT_NOT_LEADER', 'ask another one');

const failing = (error: unknown) => () => Promise.reject(error);
const answering = async () => 'answer';

function circuit(options: CircuitBreakerOptions = {}) {
  const changes: CircuitStatus[] = [];
  const breaker = new CircuitBreaker('node-2', {
    circuitBreakerThreshold: 3,
    circuitBreakerTimeoutMs: 1_000,
    onChange: (status) => changes.push(status),
    ...options,
  });
  return { breaker, states: () => changes.map(({ state }) => state) };
}

async function fail(breaker: CircuitBreaker, times: number, error: unknown = silence): Promise<void> {
  for (let i = 0; i < times; i++) await expect(breaker.run(failing(error))).rejects.toBe(error);
}

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

describe('a circuit', () => {
  it('opens after the threshold of consecutive failures, and then rejects calls', async () => {
    const { breaker } = circuit();
    await fail(breaker, 2);
    expect(await breaker.run(answering)).toBe('answer');
    await fail(breaker, 3);
    vi.advanceTimersByTime(400);
    const work = vi.fn(answering);
    await expect(breaker.run(work)).rejects.toMatchObject({
      code: 'RAFT_TRANSPORT_UNAVAILABLE',
      retryable: true,
      cause: silence,
      details: { target: 'node-2', retryAfterMs: 600 },
      message: expect.stringMatching(/node-2.*600 ms.*it says nothing/),
    });
    expect(work).not.toHaveBeenCalled();
    expect(breaker.status).toStrictEqual({ target: 'node-2', state: 'open', reason: 'it says nothing' });
  });

  it('is not opened by rejections from the target', async () => {
    const { breaker } = circuit();
    await fail(breaker, 20, refusal);
    expect(breaker.status.state).toBe('closed');
  });

  it('lets one probe through after its timeout, while other calls wait for the result', async () => {
    const { breaker, states } = circuit();
    await fail(breaker, 3);
    vi.advanceTimersByTime(1_000);
    let answer = (_: string) => {};
    const probe = breaker.run(() => new Promise<string>((resolve) => (answer = resolve)));
    const work = vi.fn(answering);
    const other = breaker.run(work);
    await vi.advanceTimersByTimeAsync(100);
    expect(work).not.toHaveBeenCalled();
    answer('back');
    expect(await Promise.all([probe, other])).toStrictEqual(['back', 'answer']);
    expect(states()).toStrictEqual(['open', 'half-open', 'closed']);
  });

  it('opens again when the probe fails or is aborted', async () => {
    const { breaker } = circuit();
    await fail(breaker, 3);
    for (const error of [silence, new DOMException('enough', 'AbortError')]) {
      vi.advanceTimersByTime(1_000);
      await fail(breaker, 1, error);
      expect(breaker.status.state).toBe('open');
    }
  });

  it('closes when the target rejects the probe', async () => {
    const { breaker } = circuit();
    await fail(breaker, 3);
    vi.advanceTimersByTime(1_000);
    await fail(breaker, 1, refusal);
    expect(breaker.status.state).toBe('closed');
  });

  it('closes at once on reset', async () => {
    const { breaker, states } = circuit();
    await fail(breaker, 3);
    breaker.reset();
    expect(await breaker.run(answering)).toBe('answer');
    expect(states()).toStrictEqual(['open', 'closed']);
    await fail(breaker, 2);
    expect(breaker.status.state).toBe('closed');
  });

  it('never opens with threshold 0', async () => {
    const { breaker } = circuit({ circuitBreakerThreshold: 0 });
    await fail(breaker, 100);
    expect(breaker.status.state).toBe('closed');
  });

  it('accepts new limits while in use', async () => {
    const { breaker } = circuit({ circuitBreakerThreshold: 9 });
    await fail(breaker, 1);
    breaker.change({ circuitBreakerThreshold: 2 });
    await fail(breaker, 2);
    expect(breaker.status.state).toBe('open');
    expect(() => breaker.change({ circuitBreakerThreshold: -1 })).toThrow(/circuitBreakerThreshold: .*, not -1/);
  });

  it('keeps its timeout while open, and uses new limits once closed', async () => {
    const { breaker } = circuit();
    await fail(breaker, 3);
    breaker.change({ circuitBreakerThreshold: 1, circuitBreakerTimeoutMs: 60_000 });
    await expect(breaker.run(answering)).rejects.toMatchObject({ details: { retryAfterMs: 1_000 } });
    vi.advanceTimersByTime(1_000);
    expect(await breaker.run(answering)).toBe('answer');
    await fail(breaker, 1);
    await expect(breaker.run(answering)).rejects.toMatchObject({ details: { retryAfterMs: 60_000 } });
  });

  it('rejects an option out of range', () => {
    expect(() => circuit({ circuitBreakerTimeoutMs: -1 })).toThrow(/circuitBreakerTimeoutMs: .*, not -1/);
  });
});

it('every target has a circuit of its own', async () => {
  const circuits = new Circuits({ circuitBreakerThreshold: 1, unavailableCode: 'RAFT_DISCOVERY_UNAVAILABLE' });
  await fail(circuits.to('a'), 1);
  expect(await circuits.to('b').run(answering)).toBe('answer');
  await expect(circuits.to('a').run(answering)).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE' });
  expect(circuits.states().map(({ target, state }) => [target, state])).toStrictEqual([
    ['a', 'open'],
    ['b', 'closed'],
  ]);
  circuits.forget('a');
  expect(await circuits.to('a').run(answering)).toBe('answer');
});

it('takes false for no onChange', async () => {
  const { breaker } = circuit({ onChange: false });
  await fail(breaker, 3);
  expect(breaker.status.state).toBe('open');
});
