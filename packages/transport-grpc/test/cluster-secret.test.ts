import { testClusterSecret } from '../../../tooling/vitest/cluster-secret.ts';
import { grpcTransport } from '../src/index.js';

testClusterSecret(grpcTransport);
