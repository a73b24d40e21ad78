import { RaftError } from '@raft/core';

export const everyMinute = '* * * * *';
export const outcomeOf = (call) => call.catch((error) => error);
export const failure = (code, options = {}) => new RaftError(code, 'no', options);

export async function ttlsOf(kv) {
  const ttls = [];
  for await (const { ttlMs } of kv.leases()) ttls.push(ttlMs);
  return ttls;
}
