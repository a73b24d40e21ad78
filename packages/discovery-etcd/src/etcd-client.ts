/**
 * Makes clients of the `etcd3` library follow `proxyFor`, and reach an IP address over TLS. Its gRPC library would read
 * proxy variables by its own rules.
 */
import { proxyFor } from '@raft/base/helpers';
import { type Certificates, type PooledHost, verifyByAddress } from './tls-by-address.js';

interface Options {
  readonly hosts: string | string[];
  readonly grpcOptions?: object;
  readonly credentials?: Certificates;
}

interface Client {
  readonly auth: { authenticate(user: { name: string; password: string }, call?: never): Promise<{ token: string }> };
  close(): void;
}

/** `importer` is the URL of the module that has imported `Etcd3`. */
export function etcdClient<O extends Options, C extends Client>(
  Etcd3: new (options: O) => C,
  given: O,
  importer: string,
): C {
  const options = { ...given, grpcOptions: { ...given.grpcOptions, ...routing([given.hosts].flat(), importer) } };
  const create = (own: O): C => {
    const created = new Etcd3(own);
    for (const host of poolOf(created).hosts) verifyByAddress(host, own.credentials);
    return created;
  };
  const client = create(options);
  // The library authenticates on a channel without `grpcOptions`, and has no option for that.
  Object.assign(poolOf(client).authenticator, {
    async getCredentialsFromHost(address: string, name: string, password: string, call: never): Promise<string> {
      const hosts = [given.hosts].flat().find((host) => addressOf(host) === address);
      const anonymous = create({ ...options, hosts, auth: undefined });
      try {
        return (await anonymous.auth.authenticate({ name, password }, call)).token;
      } finally {
        anonymous.close();
      }
    },
  });
  return client;
}

const poolOf = (client: Client): { readonly authenticator: object; readonly hosts: readonly PooledHost[] } =>
  Reflect.get(client, 'pool');

const addressOf = (host: string): string => host.replace(/^https?:\/\//, '');

function routing(hosts: readonly string[], importer: string): object {
  const direct = { 'grpc.enable_http_proxy': 0 };
  const proxies = new Map(hosts.map((host) => [addressOf(host), proxyFor(etcdUrl(host))]));
  if (![...proxies.values()].some(Boolean)) return direct;
  const { createRequire } = process.getBuiltinModule('node:module');
  const { Channel } = createRequire(createRequire(importer).resolve('etcd3'))('@grpc/grpc-js');
  const channelFactoryOverride = (address: string, credentials: unknown, options: object): unknown => {
    const proxy = proxies.get(address);
    if (proxy === undefined) return new Channel(address, credentials, options);
    const user = decodeURIComponent(`${proxy.username}:${proxy.password}`);
    return new Channel(`dns:${proxy.hostname}:${proxy.port || 80}`, credentials, {
      ...options,
      'grpc.default_authority': address,
      'grpc.http_connect_target': `dns:${address}`,
      ...(proxy.username !== '' && { 'grpc.http_connect_creds': user }),
    });
  };
  return { ...direct, channelFactoryOverride };
}

/** An endpoint of etcd may lack the scheme. */
export const etcdUrl = (host: string): string => (addressOf(host) === host ? `http://${host}` : host);
