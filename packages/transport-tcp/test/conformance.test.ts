// @module-tag variant

import { transportKit } from '../../../tooling/vitest/transport-kit.ts';
import { tcpTransport } from '../src/index.js';

transportKit('tcp', (settings) => tcpTransport({ host: '127.0.0.1', ...settings }), 'quick');
