import * as security from '@raft/security';
import { makeCertificates, transportConformance } from '@raft/testing/transport';
import { wsTransport } from '../transport/ws-transport.js';

const certificates = await makeCertificates(security);

transportConformance({
  name: 'the WebSocket transport',
  setup: () => ({
    create: ({ tls, ...settings }) => wsTransport({ host: '127.0.0.1', ...settings, ...(tls && { tls }) }),
  }),
  certificates: async () => certificates,
});
