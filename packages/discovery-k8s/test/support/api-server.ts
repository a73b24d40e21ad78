import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { V1EndpointSlice } from '@kubernetes/client-node';
import { createAuthority, issueCertificate } from '@raft/security';

const apiVersion = 'discovery.k8s.io/v1';
const resource = {
  name: 'endpointslices',
  singularName: 'endpointslice',
  namespaced: true,
  kind: 'EndpointSlice',
  verbs: ['get', 'list', 'watch'],
};
const group = {
  name: 'discovery.k8s.io',
  versions: [{ groupVersion: apiVersion, version: 'v1' }],
  preferredVersion: { groupVersion: apiVersion, version: 'v1' },
};

interface Change {
  readonly version: number;
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly object: V1EndpointSlice;
}

export interface Pod {
  readonly name: string;
  readonly ip: string;
}

/**
 * A fake Kubernetes API server for listing and watching EndpointSlices over HTTPS with a token. Supports resource
 * versions, chunked watches, bookmarks, and 410 for expired versions.
 */
export class ApiServer {
  readonly folder = mkdtempSync(join(tmpdir(), 'raft-k8s-'));
  readonly kubeconfig = join(this.folder, 'config');
  private version = 100;
  private forgotten = 0;
  private readonly slices = new Map<string, V1EndpointSlice>();
  private readonly changes: Change[] = [];
  private readonly watches = new Set<() => void>();

  private constructor(private readonly server: Server) {}

  static async start(): Promise<ApiServer> {
    const authority = await createAuthority();
    const { cert, key } = await issueCertificate({ authority, nodeId: 'api', hosts: ['127.0.0.1', 'localhost'] });
    const server = createServer({ cert, key });
    const api = new ApiServer(server);
    server.on('request', (request, response) => api.answer(request, response));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    api.writeKubeconfig(url, authority.cert, 'a-token');
    return api;
  }

  writeKubeconfig(server: string, ca: string, token: string): void {
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'test',
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: 'apps' } }],
      clusters: [
        { name: 'test', cluster: { server, 'certificate-authority-data': Buffer.from(ca).toString('base64') } },
      ],
      users: [{ name: 'test', user: { token } }],
    };
    writeFileSync(this.kubeconfig, JSON.stringify(config));
  }

  /** Sets the service's pods, as the endpoint controller would. */
  serve(service: string, pods: readonly Pod[], port = 7_000): void {
    const name = `${service}-abc`;
    const type = this.slices.has(name) ? 'MODIFIED' : 'ADDED';
    const object: V1EndpointSlice = {
      apiVersion,
      kind: 'EndpointSlice',
      metadata: {
        name,
        namespace: 'apps',
        resourceVersion: String(this.version + 1),
        labels: { 'kubernetes.io/service-name': service },
      },
      addressType: 'IPv4',
      ports: [
        { name: 'http', port: 80 },
        { name: 'raft', port },
      ],
      endpoints: pods.map(({ name: pod, ip }) => {
        return { addresses: [ip], conditions: { ready: false }, targetRef: { kind: 'Pod', name: pod } };
      }),
    };
    // A real server sends null here, despite the types.
    if (pods.length === 0) Object.assign(object, { endpoints: null, ports: null });
    this.slices.set(name, object);
    this.changes.push({ version: ++this.version, type, object });
    for (const wake of [...this.watches]) wake();
  }

  /** Rejects watches from earlier versions, as after a compaction. */
  forget(): void {
    this.forgotten = ++this.version;
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
    rmSync(this.folder, { recursive: true });
  }

  private answer(request: IncomingMessage, response: ServerResponse): void {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'https://here');
    if (request.headers.authorization !== 'Bearer a-token') return this.refuse(response, 401, 'Unauthorized');
    switch (pathname) {
      case '/api':
        return json(response, { kind: 'APIVersions', versions: ['v1'] });
      case '/apis':
        return json(response, { kind: 'APIGroupList', apiVersion: 'v1', groups: [group] });
      case '/api/v1':
        return json(response, { kind: 'APIResourceList', groupVersion: 'v1', resources: [] });
      case `/apis/${apiVersion}`:
        return json(response, { kind: 'APIResourceList', groupVersion: apiVersion, resources: [resource] });
      case `/apis/${apiVersion}/namespaces/apps/endpointslices`:
        break;
      default:
        return this.refuseElsewhere(response, pathname);
    }
    const selector = searchParams.get('labelSelector') ?? '';
    const isWanted = ({ metadata }: V1EndpointSlice): boolean => {
      return (
        selector === '' || selector === `kubernetes.io/service-name=${metadata?.labels?.['kubernetes.io/service-name']}`
      );
    };
    const watches = ['1', 'true'].includes(searchParams.get('watch') ?? '');
    if (watches) return this.watch(Number(searchParams.get('resourceVersion') ?? 0), isWanted, response);
    const metadata = { resourceVersion: String(this.version) };
    json(response, {
      apiVersion,
      kind: 'EndpointSliceList',
      metadata,
      items: [...this.slices.values()].filter(isWanted),
    });
  }

  private watch(after: number, isWanted: (slice: V1EndpointSlice) => boolean, response: ServerResponse): void {
    response.writeHead(200, { 'Content-Type': 'application/json' });
    const send = (type: string, object: unknown): void => void response.write(`${JSON.stringify({ type, object })}\n`);
    if (after < this.forgotten) {
      send('ERROR', { kind: 'Status', apiVersion: 'v1', status: 'Failure', reason: 'Expired', code: 410 });
      response.end();
      return;
    }
    let seen = after;
    const tell = (): void => {
      for (const { version, type, object } of this.changes) if (version > seen && isWanted(object)) send(type, object);
      seen = this.version;
    };
    const bookmark = { kind: 'EndpointSlice', apiVersion, metadata: { resourceVersion: String(this.version) } };
    send('BOOKMARK', bookmark);
    tell();
    this.watches.add(tell);
    response.once('close', () => this.watches.delete(tell));
  }

  /** The token is good for one namespace, as that of a pod usually is. */
  private refuseElsewhere(response: ServerResponse, pathname: string): void {
    const [, namespace] = /\/namespaces\/([^/]+)\/endpointslices$/.exec(pathname) ?? [];
    if (namespace === undefined) return this.refuse(response, 404, 'NotFound');
    const what = 'cannot list resource "endpointslices" in API group "discovery.k8s.io"';
    const who = 'endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:apps:raft"';
    this.refuse(response, 403, 'Forbidden', `${who} ${what} in the namespace "${namespace}"`);
  }

  private refuse(response: ServerResponse, code: number, reason: string, message = reason): void {
    const status = { kind: 'Status', apiVersion: 'v1', status: 'Failure', reason, code, message };
    response.writeHead(code, { 'Content-Type': 'application/json' }).end(JSON.stringify(status));
  }
}

function json(response: ServerResponse, body: unknown): void {
  response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
}
