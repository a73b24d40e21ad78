/**
 * Proxy environment variables are used only if the process has told Node to use them, as for its own `fetch`. Node's
 * modules are loaded on demand, because most processes that import this file make no HTTP request.
 */
import type { Agent } from 'node:http';
import type { AgentOptions } from 'node:https';
import { withoutCredentials } from '../errors/reduce-error.js';

type Variables = Readonly<Record<string, string | undefined>>;

/** The proxy for requests to `url`, if there is one. */
export function proxyFor(url: string): URL | undefined {
  // Node sets this for `NODE_USE_ENV_PROXY=1`, `--use-env-proxy` and `http.setGlobalProxyFromEnv()`.
  const { options } = process.getBuiltinModule('node:http').globalAgent as { options?: { proxyEnv?: Variables } };
  const variables = options?.proxyEnv;
  if (!variables || !URL.canParse(url)) return undefined;
  const variable = (name: string): string => variables[name] || variables[name.toUpperCase()] || '';
  const target = new URL(url);
  const proxy = (target.protocol === 'https:' && variable('https_proxy')) || variable('http_proxy');
  const isExempt = variable('no_proxy')
    .toLowerCase()
    .split(/[\s,]+/)
    .some((entry) => matches(entry, target));
  return isExempt || !/^https?:/.test(proxy) || !URL.canParse(proxy) ? undefined : new URL(proxy);
}

/** An entry of `NO_PROXY` is `*`, or a host or domain with an optional port. */
function matches(entry: string, { protocol, hostname, port }: URL): boolean {
  if (entry === '*' || `[${entry}]` === hostname) return true;
  const [, domain = '', wanted] = /^(?:\*?\.)?(.*?)(?::(\d+))?$/.exec(entry) ?? [];
  if (wanted !== undefined && wanted !== (port || (protocol === 'https:' ? '443' : '80'))) return false;
  return domain !== '' && (hostname === domain || hostname.endsWith(`.${domain}`));
}

/**
 * Text that names the proxy, to put after the address in an error message. It is empty without a proxy, and never has
 * the proxy's password.
 */
export function viaProxy(...urls: readonly string[]): string {
  const proxy = urls.map(proxyFor).find((one) => one !== undefined);
  return proxy === undefined ? '' : ` (through the proxy ${proxy.host}; NO_PROXY exempts a host)`;
}

/** An agent that reaches `url` directly or through its proxy. */
export function agentFor(url: string, options: AgentOptions = {}): Agent {
  const { Agent } = process.getBuiltinModule(new URL(url).protocol === 'https:' ? 'node:https' : 'node:http');
  const proxy = proxyFor(url)?.href;
  if (proxy === undefined) return new Agent({ ...options });
  const agent = new Agent({ ...options, ...{ proxyEnv: { http_proxy: proxy, https_proxy: proxy } } });
  const connect = agent.createConnection.bind(agent);
  // When a proxy refuses a tunnel, Node's error quotes the proxy's URL with its password.
  agent.createConnection = (target, done) =>
    connect(target, (error, socket) => {
      if (error) {
        for (const field of ['stack', 'message'] as const) error[field] = withoutCredentials(error[field] ?? '');
      }
      done?.(error, socket);
    });
  return agent;
}
