import { testClusterSecret } from '../../../tooling/vitest/cluster-secret.ts';
import { tcpTransport } from '../src/index.js';

testClusterSecret(tcpTransport);
