import { isIPv6 } from 'node:net';
import type { AdminClient, NodeStatus } from '@raft/admin-http';
import { invalidArgument, release15 } from '@raft/base/helpers';
import { RaftError } from '@raft/core';

const defaultPort = 8080;
const defaultPrefix = '/consensus';
export const defaultEndpoint = `http://127.0.0.1:${defaultPort}${defaultPrefix}`;

const hasCredentials = (): Error => invalidArgument('an endpoint cannot contain credentials: set RAFT_TOKEN instead');

/** The URLs of a list. An endpoint with an `@` is checked first, because a comma in its password has split it in two. */
export function endpointUrls(texts: readonly string[], usesTls: boolean): string[] {
  for (const text of texts) if (text.includes('@')) endpointUrl(text, usesTls);
  return texts.map((text) => endpointUrl(text, usesTls));
}

/** The URL for `host`, `host:port` or a URL. Without a scheme, it is HTTPS if `usesTls`. */
export function endpointUrl(text: string, usesTls: boolean): string {
  const hasScheme = text.includes('://');
  const written = hasScheme ? text : `${usesTls ? 'https' : 'http'}://${isIPv6(text) ? `[${text}]` : text}`;
  const url = URL.canParse(written) ? new URL(written) : undefined;
  // A password with a character such as `/` or `#` makes the URL invalid.
  if (url === undefined ? text.includes('@') : url.username || url.password) throw hasCredentials();
  // URL would read a bare port number as an IPv4 address.
  if (
    url === undefined ||
    !/^https?:$/.test(url.protocol) ||
    url.search !== '' ||
    /^(\d*$|\/|https?:?\/(?!\/))/.test(text)
  ) {
    if (text.includes('@')) throw hasCredentials();
    // A query may hold a token.
    throw invalidArgument(
      `the endpoint '${text.replace(/(?<=[?#]).+/s, '…')}' must be HOST:PORT, or an http or https URL`,
    );
  }
  if (!hasScheme && (isIPv6(text) || !/^[^/]*:\d+(\/|$)/.test(text))) url.port = String(defaultPort);
  return url.origin + url.pathname.replace(/\/+$/, '');
}

export interface Reached {
  readonly client: AdminClient;
  readonly status: NodeStatus;
}

/** Errors that another path on the same server would not avoid. */
const finalCodes = ['RAFT_CONNECTION_FAILED', 'RAFT_UNAUTHENTICATED', 'RAFT_FORBIDDEN', 'RAFT_RATE_LIMITED'];

/** Gets a node's status, and rejects a node whose release is too old. */
export async function reach(url: string, clientAt: (url: string) => AdminClient): Promise<Reached> {
  const reached = await locate(url, clientAt);
  const { release, node } = reached.status;
  if (release15.isTooOld(release)) throw release15.tooOldError(`member ${node.nodeId}`);
  return reached;
}

/** If the URL has no path, tries the root, and then the node's prefix. */
async function locate(url: string, clientAt: (url: string) => AdminClient): Promise<Reached> {
  const client = clientAt(url);
  if (new URL(url).pathname !== '/') return { client, status: await client.status() };
  let rootError: RaftError | undefined;
  try {
    // The root may belong to an application that has mounted the admin API.
    const status: unknown = await (await client.send('GET', '/status')).json();
    if (isStatus(status)) return { client, status };
  } catch (error) {
    rootError = error instanceof RaftError ? error : undefined;
    // A gateway may reject the root, and pass the prefix on.
    const isForeign = rootError?.details.httpStatus !== undefined;
    if (rootError !== undefined && finalCodes.includes(rootError.code) && !isForeign) throw error;
  }
  const prefixed = clientAt(`${url}${rootError?.details.basePath ?? defaultPrefix}`);
  const status = await prefixed.status().catch((error: unknown) => {
    throw RaftError.from(error).code === 'RAFT_NODE_NOT_FOUND' ? (rootError ?? error) : error;
  });
  return { client: prefixed, status };
}

function isStatus(body: unknown): body is NodeStatus {
  return typeof body === 'object' && body !== null && 'node' in body && 'stats' in body && 'cluster' in body;
}

const hints: readonly (readonly [RegExp, string])[] = [
  [/self.signed|unable to (verify|get)/i, 'pass the certificate of its authority with --cacert'],
  [
    /altnames|cert's CN/i,
    "use a name in the node's certificate, or renew it with all its hosts and this one: `raft certs renew ID HOST...`",
  ],
  [/wrong version number|packet length too long/i, 'the node does not use TLS: write the endpoint with http://'],
  [
    /from http:.*(socket hang up|ECONNRESET|Parse Error)/i,
    'check that this is the port of the admin API; if it uses TLS, pass --cacert or an https:// endpoint',
  ],
];

/** The next step after a failed first request, if the error suggests one. */
export function hintFor({ code, message }: RaftError): string | undefined {
  if (code === 'RAFT_UNAUTHENTICATED') {
    return 'set RAFT_TOKEN, or pass --cert and --key from an authority that the node trusts';
  }
  return code === 'RAFT_CONNECTION_FAILED' ? hints.find(([pattern]) => pattern.test(message))?.[1] : undefined;
}
