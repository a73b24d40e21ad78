// @module-tag variant

import { transportKit } from '../../../tooling/vitest/transport-kit.ts';
import { grpcTransport } from '../src/index.js';

transportKit('grpc', (settings) => grpcTransport({ host: '127.0.0.1', ...settings }), 'quick');
