/** The entry point of the worker thread that `joinCluster` starts to renew leases and run the member. */
import { createRequire } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import { allOf, type LoadedMachine, loadAt, type Machines, mapMachines } from '../machines/source.js';
import { sendable, type ThreadData, type ToHost } from './protocol.js';
import { serveHost } from './serve.js';

const data: ThreadData = workerData;
const host = parentPort!;

async function loadMachines(): Promise<Machines<LoadedMachine>> {
  const { locations = {}, tsx } = data;
  if (tsx !== undefined && allOf(locations).length > 0) {
    // tsx registers itself only in the main thread.
    const require = createRequire(tsx);
    require('tsx/cjs/api').register();
    require('tsx/esm/api').register();
  }
  return mapMachines(locations, loadAt);
}

// Exits the thread even if a state machine has timers left. The store is closed by then, so no native call is
// interrupted.
function exit(): void {
  host.postMessage({ type: 'exiting' } satisfies ToHost);
  process.exit();
}

await loadMachines().then(
  (machines) => serveHost(host, data, machines, exit),
  (error: unknown) => {
    host.postMessage({ type: 'unloadable', error: sendable(error) } satisfies ToHost);
    host.on('message', exit);
  },
);
