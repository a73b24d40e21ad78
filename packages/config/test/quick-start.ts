import { createNode } from '@raft/config';
import { KvClient, KvStateMachine } from '@raft/kv';

const node = await createNode('node-1.yaml', { stateMachine: new KvStateMachine(), logTo: process.stderr });
await node.start();

const kv = new KvClient<string>(node);
await kv.set('greeting', 'hello');
console.log((await kv.get('greeting'))?.value); // hello
await node.stop();
