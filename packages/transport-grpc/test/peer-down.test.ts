import { testPeerDown } from '../../../tooling/vitest/peer-down.ts';
import { grpcTransport } from '../src/index.js';

testPeerDown(grpcTransport);
