import { answerOf } from './http.mjs';

/**
 * A single-node cluster.
 * @type {import('../catalog.mjs').Server}
 */
export const consul = {
  ports: 4,
  url: ({ ports: [port] }) => `http://127.0.0.1:${port}`,
  args: ({ ports: [http, rpc, lan, wan] }) => [
    ...['agent', '-server', '-bootstrap-expect=1', '-node=consul', '-data-dir=data', '-log-level=warn'],
    ...['-bind=127.0.0.1', '-client=127.0.0.1', `-http-port=${http}`, `-server-port=${rpc}`],
    ...[`-serf-lan-port=${lan}`, `-serf-wan-port=${wan}`, '-dns-port=-1', '-grpc-port=-1'],
    '-hcl=disable_update_check = true',
  ],
  async isReady({ ports: [http] }) {
    const leader = await answerOf(`http://127.0.0.1:${http}/v1/status/leader`);
    return leader?.includes(':') === true;
  },
};
