import { generateKeyPairSync } from 'node:crypto';
import { Etcd3 } from 'etcd3';
import { type Service, startService } from '../../../../tooling/services/index.mjs';

/** `npm run verify -- current-etcd` chooses the newest etcd. */
export const etcdName = process.env.RAFT_CURRENT_ETCD === '1' ? 'etcd-current' : 'etcd';

export const root = { username: 'root', password: 'secret' };

export async function administer<T>(etcd: Service, work: (client: Etcd3) => Promise<T>, options = {}): Promise<T> {
  const client = new Etcd3({ hosts: etcd.url, ...options });
  return work(client).finally(() => client.close());
}

/** An etcd with the user `root`, whose tokens are JWTs. */
export async function etcdWithJwt(tokenSeconds = 300): Promise<Service> {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
  const files = {
    'jwt.pub': String(publicKey.export({ type: 'spki', format: 'pem' })),
    'jwt.key': String(privateKey.export({ type: 'pkcs1', format: 'pem' })),
  };
  const args = () => [`--auth-token=jwt,pub-key=jwt.pub,priv-key=jwt.key,sign-method=RS256,ttl=${tokenSeconds}s`];
  const etcd = await startService(etcdName, { files, args });
  await administer(etcd, async (client) => {
    await client.role('root').create();
    await (await client.user('root').create(root.password)).addRole('root');
    await client.auth.authEnable();
  });
  return etcd;
}
