import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { link, open, rm, writeFile } from 'node:fs/promises';
import { adminClient } from '@raft/admin-http';
import { type BackupInfo, RaftNode, type RestoreResult } from '@raft/core';
import { host, type Member, storageOf } from './member.js';

/** Backs up a running cluster. The file appears only once it is verified, and never replaces another. */
export async function backUp(endpoint: string, file: string): Promise<BackupInfo> {
  const draft = `${file}.${randomUUID()}.part`;
  try {
    const admin = adminClient({ url: `http://${endpoint}/consensus` });
    await writeFile(draft, admin.backup(), { mode: 0o600, flush: true });
    const info = await RaftNode.verifyBackup(createReadStream(draft));
    await link(draft, file);
    return info;
  } finally {
    await rm(draft, { force: true });
  }
}

/** Fills the empty store of a stopped member. `raft restore` cannot, because it does not know this store. */
export async function restore(member: Member, file: string): Promise<RestoreResult> {
  const backup = (await open(file)).createReadStream();
  return RaftNode.restore(backup, storageOf(member), { nodeId: member.id, address: host, port: member.port });
}
