import { expect, it } from 'vitest';
import { connect } from '../src/index.js';
import { Cluster } from './support/cluster.js';

const token = 't'.repeat(32);
/** It leads to this machine, but is no loopback address. */
const remote = '0.0.0.0';

it.each([[token], [() => token]])(
  'a token goes beyond loopback in plain text only to an endpoint with http://',
  async (given) => {
    await using cluster = await Cluster.start(1);
    const local = cluster.members[0].proxy.address;
    const exposed = local.replace('127.0.0.1', remote);
    for (const endpoints of [exposed, [local, exposed], `http://${local},${exposed}`]) {
      await expect(connect({ endpoints, token: given })).rejects.toMatchObject({
        code: 'RAFT_INVALID_CONFIG',
        message: expect.stringContaining(
          `set tls, or write the endpoint as http://${exposed} if you trust the network. See docs/`,
        ),
      });
    }
    await cluster.connect({ endpoints: `http://${exposed}`, token: given });
    await cluster.connect({ endpoints: exposed });
  },
);

it('a client with a token dials an advertised plain URL only if one of its own endpoints is such a URL', async () => {
  const adminUrl = `http://${remote}:1/consensus`;
  await using cluster = await Cluster.start(1, {}, { adminUrl });
  const local = `http://${cluster.members[0].proxy.address}`;
  const knows = async (options) => (await cluster.connect(options)).endpoints.includes(adminUrl);
  expect(await knows({ endpoints: local, token })).toBe(false);
  expect(await knows({ endpoints: local })).toBe(true);
  expect(await knows({ endpoints: local.replace('127.0.0.1', remote), token })).toBe(true);
});

it('a client that cannot fail over names the members that it keeps its token from', async () => {
  const adminUrl = `http://${remote}:1/consensus`;
  await using cluster = await Cluster.start(1, {}, { adminUrl });
  const [member] = cluster.members;
  const client = await cluster.connect({ endpoints: member.proxy.address, token });
  await member.proxy.close();
  await expect(client.read('anything', { timeoutMs: 500 })).rejects.toMatchObject({
    code: 'RAFT_CONNECTION_FAILED',
    message: expect.stringContaining(`the token is not sent in plain text to ${adminUrl}`),
  });
});
