/** One node of `raft dev`, as a child process: `node node.js CONFIG`. It stops when its launcher disconnects or dies. */
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { messageOf, reportToLauncher } from '../launcher/report.js';

let stopping = false;

async function fail(error: unknown): Promise<void> {
  // A stop also rejects a start that is under way.
  if (stopping) return;
  await reportToLauncher({ type: 'failed', message: messageOf(error) });
  process.exit(1);
}

try {
  const node = await createNode(process.argv.slice(2), {
    stateMachine: new KvStateMachine(),
    logTo: process.stdout,
    // RAFT_… variables meant for another node must not move this one off loopback or out of its folder.
    env: {},
  });
  const stop = (graceful: boolean): void => {
    if (stopping) return;
    stopping = true;
    node.stop({ graceful, timeoutMs: 2_500 }).then(
      () => process.exit(0),
      () => process.exit(1),
    );
  };
  process.on('SIGTERM', () => stop(true));
  process.on('SIGINT', () => stop(true));
  // The whole cluster is stopping, so leadership is not transferred.
  process.on('disconnect', () => stop(false));
  if (process.connected) {
    await node.start();
    await reportToLauncher({ type: 'serving' });
    await node.closed;
  }
} catch (error) {
  await fail(error);
}
