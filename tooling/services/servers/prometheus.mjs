import { answerOf } from './http.mjs';

/** Scrapes what a file `prometheus.yml` of the test says: nothing without one. @type {import('../catalog.mjs').Server} */
export const prometheus = {
  ports: 1,
  url: ({ ports: [port] }) => `http://127.0.0.1:${port}`,
  files: () => ({ 'prometheus.yml': 'global: {}\n' }),
  args: ({ ports: [port] }) => [
    ...['--config.file=prometheus.yml', '--storage.tsdb.path=data', '--log.level=warn'],
    `--web.listen-address=127.0.0.1:${port}`,
  ],
  isReady: async ({ ports: [port] }) => (await answerOf(`http://127.0.0.1:${port}/-/ready`)) !== undefined,
};
