import { describe } from 'vitest';
import { testPeerDown } from '../../../tooling/vitest/peer-down.ts';
import { tcpTransport } from '../src/index.js';

describe.each([{}, { clusterSecret: 'known to every node' }])('with %j', (protection) => {
  testPeerDown((options) => tcpTransport({ ...options, ...protection }));
});
