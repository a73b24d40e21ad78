import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { importBlock } from '../../../tooling/vitest/readme.js';

const folder = new URL('..', import.meta.url);
const page = '../../docs/guides/linearizability.md';
const guide = readFileSync(new URL(page, folder), 'utf8');
const { checkAccount } = await importBlock(folder, page, '## An example');

type Service = (call: { op: 'withdraw'; amount: number } | { op: 'balance' }) => Promise<boolean | number>;

/** A balance that is read and written with a pause between: on disk, or on another node. */
function accountService(isSerial: boolean): Service {
  let balance = 100;
  let last: Promise<unknown> = Promise.resolve();
  const run: Service = async (call) => {
    const before = balance;
    await Promise.resolve();
    if (call.op === 'balance') return before;
    if (call.amount > before) return false;
    balance = before - call.amount;
    return true;
  };
  return (call) => {
    const answer = isSerial ? last.then(() => run(call)) : run(call);
    last = answer;
    return answer;
  };
}

describe('the guide', () => {
  it('finds nothing wrong with a service that does one call after the other', async () => {
    expect(await checkAccount(accountService(true))).toEqual({ ok: true, verdict: 'linearizable' });
  });

  it('shows the explanation that the example gives for a service that spends money twice', async () => {
    const result = await checkAccount(accountService(false));
    expect(result.verdict === 'violation' && guide.includes(result.explanation), JSON.stringify(result)).toBe(true);
  });

  it('counts a timeout as a call that may have happened', async () => {
    const service = accountService(true);
    const lossy: Service = async (call) => {
      const answer = await service(call);
      if (call.op === 'withdraw' && call.amount === 80) throw new Error('timeout');
      return answer;
    };
    expect(await checkAccount(lossy)).toEqual({ ok: true, verdict: 'linearizable' });
  });
});
