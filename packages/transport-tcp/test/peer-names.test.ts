import { testPeerNames } from '../../../tooling/vitest/peer-names.ts';
import { tcpTransport } from '../src/index.js';

testPeerNames(tcpTransport);
