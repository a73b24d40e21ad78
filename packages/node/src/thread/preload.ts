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
    const { type, sqlite } = node.config.storage;
    if (type === 'postgres' || type === 'memory') return;
    const path = await mkdtemp(join(tmpdir(), 'raft-preload-'));
    try {
      // A call of `sqlite3` would abort a process that exits meanwhile, so it is used only if there is no other driver.
      const driver = sqlite.driver === 'sqlite3' ? null : sqlite.driver;
      const loading = { ...(driver && { driver }), worker_thread: sqlite.worker_thread };
      const empty = { type, path, ...(type === 'sqlite' && { sqlite: loading }) };
      const { storage } = await createStorage({ node_id: 'preload', storage: empty }, { env: {} });
      await storage.open();
      await storage.close();
    } finally {
      await rm(path, { recursive: true, force: true });
    }
  } catch {
    // The process can still share the member. If the error persists, a takeover reports it.
  }
}
