import { connect } from '@raft/client';
import { KvClient } from '@raft/kv';

// The admin API of any node, such as one of `raft dev`.
const remote = await connect({ endpoints: process.env.RAFT_ENDPOINT ?? '127.0.0.1:8080' });

const kv = new KvClient(remote);
await kv.set('greeting', 'hello');
console.log((await kv.get('greeting'))?.value); // hello
await remote.close();
