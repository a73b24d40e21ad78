/** The driver silently ignores most of libpq's parameters and variables, also those that demand protection. */
import { closestMatch } from '@raft/base/helpers';

/** Returns what is wrong with a value, without quoting it. */
type Rule = (value: string) => string | undefined;

const used: Rule = () => undefined;
const digits: Rule = (value) => (/^\d+$/.test(value) ? undefined : 'must be a whole number, without a unit');

function oneOf(...values: string[]): Rule {
  return (value) => (values.includes(value) ? undefined : `must be ${values.join(' or ')}`);
}

const unsupported = (next: string): string => `is not supported by the driver: ${next} (CHANGELOG.md, 0.15.0, step 12)`;

/** `harmless` are the values that ask for what the store does anyway. */
function ignored(next: string, ...harmless: string[]): Rule {
  return (value) => (harmless.includes(value) ? undefined : unsupported(next));
}

const verifyInstead = 'remove it, and use sslmode=verify-full, which checks the server before the password is sent';
const inOptionTls = 'remove it, and use the option tls, which only code can give';
const timeoutInstead = 'remove it, and set the timeout of the store, storage.postgres.timeout';
/** An earlier release may have ignored it, and stored the data where the rest of the DSN leads. */
const inAddress =
  'remove it, and name the place as in postgres://user@host/database. A store that has run with it is where the DSN leads without it';

const rules: Readonly<Record<string, Rule>> = {
  host: used,
  port: digits,
  user: used,
  password: used,
  options: used,
  application_name: used,
  fallback_application_name: used,
  statement_timeout: digits,
  lock_timeout: digits,
  idle_in_transaction_session_timeout: digits,
  sslmode: oneOf('verify-full', 'verify-ca', 'require', 'prefer', 'no-verify', 'disable'),
  ssl: (value) =>
    ['true', '1', '0', 'no-verify'].includes(value) ? undefined : 'must be true, 1 or 0; or use sslmode',
  sslrootcert: (value) =>
    value === 'system'
      ? 'must name a file: for a public CA, remove it, and use sslmode=verify-full. Node trusts the CAs of the system with --use-system-ca'
      : undefined,
  sslcert: used,
  sslkey: used,
  sslnegotiation: oneOf('postgres', 'direct'),
  uselibpqcompat: oneOf('true', 'false'),
  client_encoding: (value) => (/^utf-?8$/i.test(value) ? undefined : 'must be UTF8'),
  target_session_attrs: oneOf('any', 'read-write', 'primary'),
  channel_binding: ignored(verifyInstead, 'disable', 'prefer'),
  gssencmode: ignored(verifyInstead, 'disable', 'prefer'),
  require_auth: ignored(verifyInstead),
  requiressl: ignored(verifyInstead, '0'),
  requirepeer: ignored("remove it, and restrict who may write to the socket's directory"),
  sslcertmode: ignored('remove it. A certificate is sent if sslcert names one', 'allow'),
  sslsni: ignored(inOptionTls, '1'),
  sslpassword: ignored(inOptionTls),
  sslcrl: ignored(inOptionTls),
  sslcrldir: ignored(inOptionTls),
  ssl_min_protocol_version: ignored(inOptionTls, 'TLSv1.2'),
  ssl_max_protocol_version: ignored(inOptionTls, 'TLSv1.3'),
  connect_timeout: ignored(timeoutInstead),
  query_timeout: () => `is not supported: ${timeoutInstead}`,
  keepalives: ignored('remove it. Keep-alives are always on', '1'),
  passfile: ignored('remove it, and set PGPASSFILE'),
  dbname: ignored(inAddress),
  database: ignored(inAddress),
  hostaddr: ignored(inAddress),
  service: ignored(inAddress),
};

/** libpq's variables that say where to connect or how safely, by the parameter that overrides each. */
const variables: Readonly<Record<string, string>> = {
  sslmode: 'PGSSLMODE',
  sslnegotiation: 'PGSSLNEGOTIATION',
  target_session_attrs: 'PGTARGETSESSIONATTRS',
  channel_binding: 'PGCHANNELBINDING',
  gssencmode: 'PGGSSENCMODE',
  require_auth: 'PGREQUIREAUTH',
  requiressl: 'PGREQUIRESSL',
  requirepeer: 'PGREQUIREPEER',
  sslcertmode: 'PGSSLCERTMODE',
  sslsni: 'PGSSLSNI',
  sslcrl: 'PGSSLCRL',
  sslcrldir: 'PGSSLCRLDIR',
  ssl_min_protocol_version: 'PGSSLMINPROTOCOLVERSION',
  ssl_max_protocol_version: 'PGSSLMAXPROTOCOLVERSION',
  hostaddr: 'PGHOSTADDR',
  service: 'PGSERVICE',
};

/** The first parameter or variable that the driver would ignore or misread, with the next step. */
export function parameterProblem(parameters: URLSearchParams): string | undefined {
  const seen = new Set<string>();
  for (const [name, value] of parameters) {
    if (!Object.hasOwn(rules, name)) return unknown(name, seen.has('password'));
    const problem = seen.has(name) ? 'is given twice: remove one' : rules[name]?.(value);
    if (problem !== undefined) return `the parameter ${name} ${problem}`;
    seen.add(name);
  }
  if (
    seen.has('ssl') &&
    seen.has('sslmode') &&
    (parameters.get('ssl') === '0') !== (parameters.get('sslmode') === 'disable')
  ) {
    return 'the parameters ssl and sslmode contradict each other: remove ssl';
  }
  for (const [name, variable] of Object.entries(variables)) {
    const value = process.env[variable];
    const problem = value && !seen.has(name) ? rules[name]?.(value) : undefined;
    if (problem !== undefined) return `the variable ${variable} ${problem}`;
  }
  return undefined;
}

function unknown(name: string, mayBePassword: boolean): string {
  if (mayBePassword)
    return 'a parameter after password is not supported: remove it, or write an & in the password as %26';
  const meant = closestMatch(name.toLowerCase(), Object.keys(rules), 1);
  const next = meant === undefined ? 'remove it' : `did you mean ${meant}?`;
  return `${/^[\w.-]{1,40}$/.test(name) ? `the parameter ${name}` : 'a parameter'} ${unsupported(next)}`;
}
