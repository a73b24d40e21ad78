import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { type RequestOptions, request } from 'node:https';
import { type ConnectionOptions, connect } from 'node:tls';
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { onTestFinished } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { type Line, recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { fileWith } from './files.js';

export interface Pems {
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
}

export const pemsIn = (files: { certFile: string; keyFile: string; caFile: string }): Pems => ({
  cert: readFileSync(files.certFile, 'utf8'),
  key: readFileSync(files.keyFile, 'utf8'),
  ca: readFileSync(files.caFile, 'utf8'),
});

/** Keys that are added to `security`, to the `tls` of a port, and to `admin_api`. */
export interface Settings {
  readonly security?: object;
  readonly admin?: object;
  readonly etcd?: object;
  readonly admin_api?: object;
  readonly type?: 'tcp' | 'grpc';
  /** Other top-level keys. */
  readonly more?: object;
  /** Default: a cluster of one, whose member is `a`. */
  readonly cluster?: { readonly id: string; readonly peers: readonly { id: string; address: string; port: number }[] };
}

/** A running member whose three ports have the same certificate files, as after `raft init`. */
export async function securedMember(pems: Pems, { type = 'tcp', cluster, ...settings }: Settings = {}) {
  const [free, admin, etcd] = await freePorts(3);
  const { id, peers } = cluster ?? { id: 'a', peers: [{ id: 'a', address: '127.0.0.1', port: free }] };
  const files = { cert_file: fileWith(pems.cert), key_file: fileWith(pems.key), ca_file: fileWith(pems.ca) };
  const config = {
    node_id: id,
    bind_addr: '127.0.0.1',
    peers,
    transport: { type },
    storage: { type: 'memory' },
    security: { enable_mtls: true, ...files, ...settings.security },
    admin_api: { bind_port: admin, enable_auth: true, tls: { ...files, ...settings.admin }, ...settings.admin_api },
    etcd_api: { enabled: true, bind_port: etcd, tls: { ...files, ...settings.etcd } },
    ...settings.more,
  };
  const file = fileWith(JSON.stringify(config));
  const lines: Line[] = [];
  const node = await createNode(file, { env: {}, stateMachine: new KvStateMachine(), logger: recordingLogger(lines) });
  onTestFinished(() => node.stop({ graceful: false }));
  await node.start();
  return {
    node,
    config,
    file,
    lines,
    ports: { peer: peers.find((peer) => peer.id === id).port, admin, etcd },
    logged: (level: string) => lines.filter((line) => line.level === level).map(({ message }) => message),
    check: async () => (await node.healthCheck()).checks.find(({ name }) => name === 'certificates'),
    replace(next: Partial<Pems>) {
      for (const [name, text] of Object.entries(next)) {
        const path = files[`${name}_file`];
        writeFileSync(`${path}.new`, text);
        renameSync(`${path}.new`, path);
      }
    },
  };
}

/** The certificate that the port serves, as PEM; null if the handshake fails. */
export function servedAt(port: number, options: ConnectionOptions): Promise<string | null> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...options }, () => {
      resolve(String(socket.getPeerX509Certificate()));
      socket.destroy();
    });
    socket.on('error', () => resolve(null));
  });
}

/** The status of a request on a new connection, or the code of its error. */
export function answerAt(port: number, path: string, options: RequestOptions, body?: string): Promise<number | string> {
  return new Promise((resolve) => {
    const target = { host: '127.0.0.1', port, path, method: body === undefined ? 'GET' : 'POST', agent: false };
    request({ ...target, ...options }, (response) => resolve(response.resume().statusCode))
      .on('error', ({ code }: NodeJS.ErrnoException) => resolve(code))
      .end(body);
  });
}
