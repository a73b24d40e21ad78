import { invalidArgument } from '@raft/base/helpers';
import { isPlainOnNetwork } from '@raft/base/internal';
import { endpoints } from '../arguments.js';
import { type Context, contextNamed, readContexts } from '../contexts.js';
import type { Io } from '../io.js';
import { defaultEndpoint, endpointUrls } from './endpoint.js';
import { type TlsPaths, usesTls } from './tls.js';

export interface TargetFlags extends TlsPaths {
  readonly endpoint?: readonly string[];
  readonly context?: string;
  readonly dir?: string;
}

/** A cluster's endpoints as URLs, and the credentials for them. */
export interface Target extends Context {
  /** No endpoint was given. */
  readonly isDefault: boolean;
  /** The data directory whose socket leads to the member. */
  readonly dir?: string;
}

/** Flags override the environment, which overrides the context. A certificate is not paired with a lower level's key. */
export function credentialsOf(flags: TlsPaths, env: Io['env'], saved?: Context): Omit<Context, 'endpoint'> {
  const fromEnv = {
    cacert: env.RAFT_CACERT || undefined,
    cert: env.RAFT_CERT || undefined,
    key: env.RAFT_KEY || undefined,
  };
  const levels: readonly TlsPaths[] = [flags, fromEnv, saved ?? {}];
  const certLevel = levels.findIndex(({ cert }) => cert !== undefined);
  return {
    token: env.RAFT_TOKEN ?? saved?.token,
    cacert: levels.find(({ cacert }) => cacert !== undefined)?.cacert,
    cert: levels[certLevel]?.cert,
    // RAFT_KEY alone may be a variable of the application.
    key: levels.slice(0, Math.max(certLevel, 0) + 1).find(({ key }) => key !== undefined)?.key,
  };
}

/** A context's credentials are used only with its own endpoints. */
export async function targetOf(flags: TargetFlags, env: Io['env']): Promise<Target> {
  const fromEnv = flags.context === undefined && env.RAFT_ENDPOINT ? endpoints(env.RAFT_ENDPOINT) : undefined;
  const given = flags.endpoint ?? fromEnv;
  const saved = given === undefined ? await chosenContext(flags, env) : undefined;
  const credentials = credentialsOf(flags, env, saved);
  const written = given ?? saved?.endpoint;
  const endpoint = endpointUrls(written ?? [defaultEndpoint.replace('http://', '')], usesTls(credentials));
  if (usesTls(flags) && endpoint.every((url) => url.startsWith('http:'))) {
    throw invalidArgument('--cacert, --cert and --key need TLS: write the endpoint with https://, or as HOST:PORT');
  }
  const schemeless = (written ?? []).filter((text) => !text.includes('://'));
  const exposed = endpointUrls(schemeless, usesTls(credentials)).find(isPlainOnNetwork);
  if (credentials.token && exposed !== undefined) {
    throw invalidArgument(
      `the token would be sent to ${new URL(exposed).host} in plain text: pass --cacert, or write the endpoint as ${exposed} if you trust the network. See docs/reference/cli.md#endpoints-credentials-and-contexts`,
    );
  }
  return { ...credentials, endpoint, isDefault: written === undefined };
}

async function chosenContext({ context }: TargetFlags, env: Io['env']): Promise<Context | undefined> {
  const contexts = await readContexts(env);
  const name = context ?? (env.RAFT_CONTEXT || contexts.current);
  return name === null ? undefined : contextNamed(contexts, name);
}
