import { expect, test, vi } from 'vitest';
import { Observation } from '../../bench/cluster/observing.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

test('a node that already has the requested instrumentation is not set up again', async () => {
  const stop = vi.fn();
  const node = { nodeId: 'a', clusterId: 'bench', observe: vi.fn(() => stop) };
  const observation = new Observation();
  for (const way of ['tracing off', 'tracing off', 'nothing'] as const) {
    await observation.change(root, node as never, way);
  }
  expect(node.observe).toHaveBeenCalledOnce();
  expect(stop).toHaveBeenCalledOnce();
});
