import { testPeerNames } from '../../../tooling/vitest/peer-names.ts';
import { grpcTransport } from '../src/index.js';

testPeerNames(grpcTransport);
