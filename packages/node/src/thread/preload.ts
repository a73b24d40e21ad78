import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createNode, createStorage } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { type MemberSettings, sourcesOf } from '../member/sources.js';

/**
 * Loads all that a member needs, because a deploy may have removed the files by the time that this process takes it
 * over. It creates a node that is never started, and opens an empty store, since only that loads a native driver.
 */
export async function preload(settings: MemberSettings): Promise<void> {
  try {
    const node = await createNode(await sourcesOf(settings), { stateMachine: new KvStateMachine() });
    await node.stop();
    const { type } = node.config.storage;
    if (type === 'postgres' || type === 'memory') return;
    const path = await mkdtemp(join(tmpdir(), 'raft-preload-'));
    try {
      // With the user's `worker_thread: never`, a slow disk would block the event loop of a process that only shares the
      // member. With the user's `driver`, a native one could abort a process that exits meanwhile.
      const { storage } = await createStorage({ node_id: 'preload', storage: { type, path } }, { env: {} });
      await storage.open();
      await storage.close();
    } finally {
      await rm(path, { recursive: true, force: true });
    }
  } catch {
    // The process can still share the member. If the error persists, a takeover reports it.
  }
}
