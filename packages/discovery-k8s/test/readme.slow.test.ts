import { describe, onTestFinished, vi } from 'vitest';
import { startKubernetes, whyNoKubernetes } from '../../../tooling/services/kubernetes.mjs';
import { importQuickStart, quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';

const folder = new URL('..', import.meta.url);

async function quickStart(): Promise<void> {
  const api = await startKubernetes();
  onTestFinished(() => api.stop());
  const [port] = await stubFreePorts('PORT', 1);
  await api.serve('orders', [{ name: 'orders-0', ip: '127.0.0.1' }], { port: port!, addressType: 'FQDN' });
  const env = { KUBECONFIG: api.kubeconfig, POD_NAME: 'orders-0', POD_IP: '127.0.0.1', REPLICAS: '1' };
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const { node } = await importQuickStart(folder);
  await node.stop();
}

const missing = await whyNoKubernetes();
describe.skipIf(missing !== undefined)('with a real API server', () => quickStartTest(folder, ['hello'], quickStart));
