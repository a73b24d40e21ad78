/** One node of `raft dev`, as a child process: `node node.js CONFIG`. */
import { KvStateMachine } from '@raft/kv';
import { createMember } from '@raft/node/internal';
import { runNodeProcess } from '../launcher/node-process.js';

await runNodeProcess(async () => {
  const { node, start } = await createMember(process.argv.slice(2), {
    stateMachine: new KvStateMachine(),
    logTo: process.stdout,
    // RAFT_… variables meant for another node must not move this one off loopback or out of its folder.
    env: {},
  });
  return { node, start, stop: (options) => node.stop(options) };
});
