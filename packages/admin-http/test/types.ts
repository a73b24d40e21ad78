import { type AdminServer, adminServer } from '@raft/admin-http';

declare const node: Parameters<typeof adminServer>[0];

export const standIn: AdminServer = { url: '', async start() {}, async stop() {} };
export const disposableStandIn: AdminServer = { ...standIn, async [Symbol.asyncDispose]() {} };

export async function serve(): Promise<void> {
  await using inferred = adminServer(node);
  await using declared: AdminServer = adminServer(node);
  await Promise.all([inferred.start(), declared.start()]);
}
