import { testPeerDown } from '../../../tooling/vitest/peer-down.ts';
import { tcpTransport } from '../src/index.js';

testPeerDown(tcpTransport);
