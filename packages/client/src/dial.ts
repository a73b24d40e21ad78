import type { IncomingMessage } from 'node:http';
import { isIP, type LookupFunction, type Socket } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { RaftError, type RaftErrorJson } from '@raft/base';
import { clientProtocol, releaseHeader } from '@raft/base/client-protocol';
import { agentFor, type Names, proxyFor, release15 } from '@raft/base/helpers';
import { soon } from '@raft/base/internal';
import { WebSocket } from 'ws';
import type { Wire, WireEvents } from './link.js';
import { authorizationOf, type Settings } from './options.js';

/** Connects to the admin API at `url`. */
export function dial(url: string, settings: Settings, events: WireEvents, names: Names): Wire {
  let ws: WebSocket | undefined;
  let socket: Socket | undefined;
  let wasOpen = false;
  const fail = (cause: unknown): void => events.failed(failureOf(cause, url, wasOpen));
  const name = names.dial({ onMoved: () => fail(new Error('its name has a new address')) });
  try {
    ws = handshake(url, settings, name.lookup)
      .on('upgrade', (response) => {
        name.end();
        socket = response.socket;
      })
      .on('unexpected-response', (_, response) => void rejectionOf(response).then(fail))
      .on('message', (data) => {
        wasOpen = true;
        events.frame(data.toString());
      })
      // The error's other fields can hold the raw response, in which a server may repeat the token.
      .on('error', ({ message, stack, code }: NodeJS.ErrnoException) =>
        fail(Object.assign(new Error(message), { stack, code })),
      )
      .on('close', () => fail(new Error('the connection was closed')));
  } catch (error) {
    soon(() => fail(error as Error));
  }
  return {
    get bytesRead() {
      return socket?.bytesRead ?? 0;
    },
    send: (frame) => ws?.send(frame),
    sendBytes: (frame) => ws?.send(frame),
    explain: name.explain,
    isInDoubt: name.isInDoubt,
    terminate: () => {
      name.end();
      ws?.terminate();
    },
  };
}

function handshake(url: string, { tls = {}, token, codec }: Settings, lookup: LookupFunction): WebSocket {
  const { ca, cert, key, ...others } = 'current' in tls ? tls.current : tls;
  const servername = 'servername' in others ? expecting(others.servername) : {};
  return new WebSocket(`${url}/client${codec?.encodesAnyValue === true ? '?results=codec' : ''}`, clientProtocol, {
    // The process's default for `maxVersion` may be below what the member accepts.
    ...(url.startsWith('https:') && { ca, cert, key, maxVersion: 'TLSv1.3', ...servername }),
    headers: {
      [releaseHeader]: String(release15.number),
      ...authorizationOf(typeof token === 'function' ? token() : token),
    },
    ...(proxyFor(url) ? { agent: agentFor(url) } : { lookup }),
    perMessageDeflate: false,
    // No size limit, because the state machine decides how large a result is.
    maxPayload: 0,
    finishRequest: (request) => void request.on('socket', (socket) => socket.unref()).end(),
  });
}

/** TLS options that check the certificate for this name. Node 26 does not send an IP address as the server name. */
function expecting(servername: string | undefined): object {
  if (servername === undefined || isIP(servername) === 0) return { servername };
  return { checkServerIdentity: (_host: string, cert: PeerCertificate) => checkServerIdentity(servername, cert) };
}

/** The error for an HTTP response in place of the upgrade. It has `details.httpStatus` if no member has sent it. */
async function rejectionOf(response: IncomingMessage): Promise<RaftError> {
  const problem = await problemIn(response).catch(() => null);
  const { statusCode = 0 } = response;
  if (problem === null) {
    const message = `HTTP ${statusCode}, but not from an admin API; check the URL, and that a proxy passes WebSockets on`;
    const mayPass = statusCode >= 500 || statusCode === 408 || statusCode === 429;
    const details = { httpStatus: statusCode };
    return new RaftError(mayPass ? 'RAFT_CONNECTION_FAILED' : 'RAFT_INVALID_CONFIG', message, {
      fatal: false,
      details,
    });
  }
  if (problem.code !== 'RAFT_NODE_NOT_FOUND') return RaftError.fromJSON({ ...problem, message: problem.detail });
  if (problem.details?.clientPath !== undefined) {
    return new RaftError('RAFT_INVALID_CONFIG', problem.detail, { fatal: false });
  }
  const next = 'upgrade it. If it is up to date, check the path of the URL, and that a proxy passes WebSockets on';
  return new RaftError('RAFT_UNSUPPORTED_VERSION', `the node's release does not serve remote clients: ${next}`);
}

type Problem = RaftErrorJson & { readonly detail: string };

async function problemIn(response: IncomingMessage): Promise<Problem | null> {
  if (response.headers['content-type']?.startsWith('application/problem+json') !== true) return null;
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk;
    if (text.length > 65_536) return null;
  }
  const problem = JSON.parse(text) as Problem;
  return String(problem.code).startsWith('RAFT_') && typeof problem.detail === 'string' ? problem : null;
}

const tlsHints: readonly (readonly [RegExp, string])[] = [
  [/self.signed|unable to (verify|get)/i, "set tls.ca to the authority of the node's certificate"],
  [/altnames|cert's CN/i, "use a name that is in the node's certificate, or set tls.servername"],
  [/wrong version number|packet length too long/i, 'the node does not use TLS: write the endpoint with http://'],
  [/PEM|key values mismatch|DECODER/, 'tls.cert and tls.key must be the PEM text of a certificate and its key'],
];

/** The error for a failed socket. It is `RAFT_INVALID_CONFIG` if trying again cannot help. */
function failureOf(cause: unknown, url: string, wasOpen: boolean): RaftError {
  if (cause instanceof RaftError) return cause;
  const { code }: NodeJS.ErrnoException = Object(cause);
  const message = RaftError.from(cause).message.trim() || String(code);
  if (code === 'ERR_ACCESS_DENIED') {
    const denied = "Node's permission model forbids the connection: start the process with --allow-net";
    return new RaftError('RAFT_INVALID_CONFIG', denied, { cause, fatal: false });
  }
  const hint = tlsHints.find(([pattern]) => pattern.test(message))?.[1];
  if (hint !== undefined) return new RaftError('RAFT_INVALID_CONFIG', `${message}; ${hint}`, { cause, fatal: false });
  const mayNeedTls = !wasOpen && code === 'ECONNRESET' && url.startsWith('http:');
  const next = mayNeedTls ? '; check that this is the port of the admin API, and whether it needs tls' : '';
  return new RaftError('RAFT_CONNECTION_FAILED', message + next, { cause });
}
