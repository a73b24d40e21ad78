import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { RequestOptions } from 'node:https';
import { delimiter, dirname, join, resolve } from 'node:path';
import { findHomeDir, KubeConfig, loadYaml } from '@kubernetes/client-node';
import { proxyFor, viaProxy } from '@raft/base/helpers';
import { RaftError } from '@raft/core';

interface KubeconfigFile {
  readonly users?: readonly { readonly name: string; readonly user?: { readonly tokenFile?: string } | null }[] | null;
}

/** A kubeconfig, with support for `tokenFile`, which the client library ignores. */
export class Credentials {
  readonly config: KubeConfig;
  /** Names the proxy in messages; empty without one. */
  readonly via: string;
  readonly #tokenFile: string | undefined;

  constructor(kubeconfig: string | undefined) {
    this.config = load(kubeconfig);
    const { server = '', proxyUrl } = this.config.getCurrentCluster() ?? {};
    if (server !== '') checkServer(server);
    this.via = proxyUrl ? ` (through the kubeconfig's proxy ${URL.parse(proxyUrl)?.host})` : viaProxy(server);
    this.config.clusters = this.config.clusters.map((cluster) => {
      const proxy = cluster.proxyUrl ? undefined : proxyFor(cluster.server);
      return proxy === undefined ? cluster : { ...cluster, proxyUrl: proxy.href };
    });
    const files = kubeconfig === undefined ? defaultFiles() : [kubeconfig];
    [this.#tokenFile] = files.flatMap((file) => tokenFileIn(file, this.config.getCurrentUser()?.name) ?? []);
  }

  /** The server and the options for one request. Tokens and certificates are read again, because their files are rotated. */
  async current(): Promise<{ readonly server: string; readonly options: RequestOptions }> {
    const cluster = this.config.getCurrentCluster();
    if (!cluster) throw new Error('the kubeconfig names no cluster; check its current-context');
    await this.#readToken();
    const options: RequestOptions = {};
    // The library caches its agents, and a cached one keeps the certificates that it was created with.
    const uncached: KubeConfig = Object.create(this.config, { agentCache: { value: new Map() } });
    await uncached.applyToHTTPSOptions(options);
    return { server: cluster.server, options };
  }

  async #readToken(): Promise<void> {
    if (this.#tokenFile === undefined) return;
    const token = (await readFile(this.#tokenFile, 'utf8')).trim();
    const current = this.config.getCurrentUser();
    this.config.users = this.config.users.map((user) => (user === current ? { ...user, token } : user));
  }
}

/** A request's path is appended to the URL, so it may have a path of its own, but nothing after that. */
function checkServer(server: string): void {
  if (/^https?:\/\/[^?#]+$/.test(server) && URL.canParse(server)) return;
  const form = 'a URL such as https://host:6443, without parameters or a fragment';
  throw new RaftError('RAFT_INVALID_CONFIG', `the server of the kubeconfig's cluster must be ${form}`);
}

function load(file: string | undefined): KubeConfig {
  const config = new KubeConfig();
  try {
    if (file === undefined) config.loadFromDefault();
    else config.loadFromFile(file);
    return config;
  } catch (error) {
    // A syntax error quotes the file, with its tokens and keys.
    const { mark } = error as { readonly mark?: { readonly line: number } };
    if (mark === undefined) throw error;
    const name = file ?? defaultFiles().join(' or ');
    throw new RaftError('RAFT_INVALID_CONFIG', `the kubeconfig ${name} is not valid YAML: check line ${mark.line + 1}`);
  }
}

/** The files that `loadFromDefault` reads. */
function defaultFiles(): string[] {
  const home = findHomeDir();
  const inHome = home === null ? [] : [join(home, '.kube', 'config')];
  const files = process.env.KUBECONFIG ? process.env.KUBECONFIG.split(delimiter) : inHome;
  return files.filter((file) => existsSync(file));
}

function tokenFileIn(file: string, userName: string | undefined): string | undefined {
  const { users } = loadYaml<KubeconfigFile | undefined>(readFileSync(file, 'utf8')) ?? {};
  const path = users?.find(({ name }) => name === userName)?.user?.tokenFile;
  return path ? resolve(dirname(file), path) : undefined;
}
