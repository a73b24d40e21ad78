import { expect, test } from 'vitest';
import { summarise, summariseAllocations } from '../../bench/lib/profile.mjs';

const frame = (functionName: string, url = '', lineNumber = 0) => ({ functionName, url, lineNumber });

test('self time is added up by function and file, without idleness', () => {
  const profile = {
    nodes: [
      { id: 1, callFrame: frame('(idle)') },
      { id: 2, callFrame: frame('apply', 'file:///somewhere/packages/core/dist/log/a.js', 9) },
      { id: 3, callFrame: frame('settle', 'file:///somewhere/packages/core/dist/log/a.js', 19), children: [4] },
      { id: 4, callFrame: frame('run') },
    ],
    samples: [1, 2, 3, 2, 4, 1],
    timeDeltas: [0, 100, 10, 20, 40, 5],
  };
  expect(summarise(profile)).toEqual({
    functions: [
      { name: 'apply packages/core/dist/log/a.js:10', amount: 50 },
      { name: 'settle packages/core/dist/log/a.js:20', amount: 20 },
      { name: 'run (native)', amount: 5 },
    ],
    files: [
      { name: 'packages/core/dist/log/a.js', amount: 70 },
      { name: '(native)', amount: 5 },
    ],
  });
});

test('allocations are added up over the whole tree of calls', () => {
  const leaf = { callFrame: { ...frame('encode', 'node:buffer', 1), scriptId: '1', columnNumber: 0 }, id: 2 };
  const tree = { ...leaf, selfSize: 10, children: [{ ...leaf, selfSize: 5, children: [] }] };
  expect(summariseAllocations(tree)).toEqual([{ name: 'encode node:buffer:2', amount: 15 }]);
});
