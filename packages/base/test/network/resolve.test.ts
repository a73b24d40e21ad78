import dns from 'node:dns';
import { expect, it, onTestFinished, vi } from 'vitest';
import { resolveName } from '../../src/network/resolve.js';

it('calls dns.lookup once at a time for each name, and again after a result or an error', async () => {
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(() => {});
  onTestFinished(() => lookup.mockRestore());
  const end = (call: number, ...result) => lookup.mock.calls[call][2](...result);
  const found = [{ address: '10.0.0.2', family: 4 }];

  const [first, second, other] = ['b', 'b', 'c'].map((host) => resolveName(host, {}));
  expect(lookup.mock.calls.map(([host]) => host)).toEqual(['b', 'c']);
  end(0, null, found);
  end(1, new Error('EAI_AGAIN'));
  await expect(other).rejects.toThrow('EAI_AGAIN');
  expect(await Promise.all([first, second])).toEqual([found, found]);

  const again = ['b', 'c'].map((host) => resolveName(host, {}));
  for (const call of [2, 3]) end(call, null, found);
  expect(await Promise.all(again)).toEqual([found, found]);
});
