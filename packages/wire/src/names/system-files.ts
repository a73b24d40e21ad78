import { readFile, stat } from 'node:fs/promises';
import { hostname } from 'node:os';

/** What decides how Linux resolves a name. A file that does not exist is empty. */
export interface SystemFiles {
  readonly nsswitch: string;
  readonly hosts: string;
  readonly resolvConf: string;
  readonly hostname: string;
}

/** A hosts file that blocks advertising has megabytes, and searching it for every dial would stall the event loop. */
const maxHostsBytes = 128 * 1024;

/** Null on another system, where a cache daemon or a variable has a say, and if a file is too large or cannot be read. */
export async function readSystemFiles(): Promise<SystemFiles | null> {
  const { LOCALDOMAIN, RES_OPTIONS, HOSTALIASES } = process.env;
  if (process.platform !== 'linux' || LOCALDOMAIN || RES_OPTIONS || HOSTALIASES) return null;
  try {
    if ((await stat('/etc/hosts')).size > maxHostsBytes) return null;
    const [nsswitch, hosts, resolvConf, nscd] = await Promise.all([
      readFile('/etc/nsswitch.conf', 'utf8').catch(emptyIfMissing),
      readFile('/etc/hosts', 'utf8'),
      readFile('/etc/resolv.conf', 'utf8').catch(emptyIfMissing),
      stat('/var/run/nscd/socket').catch(emptyIfMissing),
    ]);
    return nscd === '' ? { nsswitch, hosts, resolvConf, hostname: hostname() } : null;
  } catch {
    return null;
  }
}

function emptyIfMissing(error: NodeJS.ErrnoException): '' {
  if (error.code !== 'ENOENT') throw error;
  return '';
}

/**
 * The names that the system would send to its name servers for `host`, in order. With `search lan.test`, `n2` gives
 * `n2.lan.test` and `n2`. Null if the system may find `host` in another way, such as the hosts file or mDNS.
 */
export function queriesFor(host: string, files: SystemFiles): readonly string[] | null {
  const sources = valuesOf(files.nsswitch, /^hosts:/).at(-1) ?? ['files', 'dns'];
  const options = valuesOf(files.resolvConf, /^options\s/).flat();
  if (!/^files dns( myhostname)?$/.test(sources.join(' ')) || options.includes('use-vc')) return null;
  const name = host.toLowerCase().replace(/\.$/, '');
  if (isListed(name, files.hosts.toLowerCase())) return null;
  if (host.endsWith('.')) return [name];
  // Without a search list, the system uses the domain of its own host name.
  const domains = valuesOf(files.resolvConf, /^(search|domain)\s/).at(-1) ?? files.hostname.match(/(?<=\.).+/) ?? [];
  const completed = domains.map((domain) => `${name}.${domain}`.replace(/\.+$/, ''));
  const ndots = Number(options.findLast((option) => option.startsWith('ndots:'))?.slice('ndots:'.length) ?? 1);
  return [...new Set(name.split('.').length > ndots ? [name, ...completed] : [...completed, name])];
}

function isListed(name: string, hosts: string): boolean {
  const lines = hosts.split('\n').filter((line) => line.includes(name));
  return lines.some((line) => wordsOf(line).some((word) => word === name || word === `${name}.`));
}

/** The words after `keyword`, for each line that begins with it. */
function valuesOf(text: string, keyword: RegExp): string[][] {
  const lines = text.split('\n').map((line) => line.trim());
  return lines.filter((line) => keyword.test(line)).map((line) => wordsOf(line.replace(keyword, '')));
}

function wordsOf(line: string): string[] {
  return line.replace(/[#;].*/, '').match(/\S+/g) ?? [];
}
