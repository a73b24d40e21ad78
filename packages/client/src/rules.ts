/** What each call takes. `OptionRules` says which unknown names are rejected, and which only cause a warning. */
import { isUint8Array } from 'node:util/types';
import { callRules, OptionRules } from '@raft/core';

const code = 'RAFT_INVALID_CONFIG';

function isPem(value: unknown): boolean {
  return isUint8Array(value) || (typeof value === 'string' && (value === '' || value.includes('-----BEGIN')));
}

/** Node also takes a list, and a key as `{ pem, passphrase }` in one. */
function pem(value: unknown): string | undefined {
  return isPem(value) || Array.isArray(value) ? undefined : 'PEM text, not a path: read the file';
}

const tls = new OptionRules({
  call: 'tls',
  code,
  types: { ca: pem, cert: pem, key: pem, servername: 'string' },
  requests: [
    { option: 'ca', names: /^(ca(cert|file|path)\w*|root(ca|cert)\w*)$/ },
    { option: 'cert', names: /^((client)?cert\w*|pfx)$/ },
    { option: 'key', names: /^((client|private)?key(file|path)?|passphrase)$/ },
    { option: 'servername', names: /^(sni|host(name)?)$/ },
    {
      names: /^(rejectunauthorized|insecure\w*|(skip)?verify|checkserveridentity)$/,
      advice: 'certificates are always verified, by ca and servername',
    },
    { names: /^(crl|cipher|(min|max)version|secure(context|protocol|option))$/ },
  ],
});

function checkTls(value: unknown): string | undefined {
  if (typeof value !== 'object') return 'an object: {} trusts the authorities of the system';
  // A source of credentials has methods and fields of its own.
  if ('current' in value!) return undefined;
  const { rejectUnauthorized } = value as { readonly rejectUnauthorized?: unknown };
  // Asking for verification asks for what happens anyway.
  tls.check(rejectUnauthorized === true ? { ...value, rejectUnauthorized: undefined } : value!);
  return undefined;
}

function duration(value: unknown): string | undefined {
  return typeof value === 'number' && !Number.isNaN(value) ? undefined : 'a number';
}

const { apply, read, signal } = callRules;

/** The rules for the options of each function and method. */
export const rules = {
  connect: new OptionRules({
    call: 'connect',
    code,
    types: {
      endpoints: 'unknown',
      tls: checkTls,
      token: 'unknown',
      codec: (value) => {
        const { encode, remote } = value as { readonly encode?: unknown; readonly remote?: unknown };
        return typeof encode === 'function' || remote !== undefined ? undefined : 'a codec, with encode and decode';
      },
      clusterId: 'string',
      followRestores: 'unknown',
      signal: (value) => void signal.with({ call: 'connect', code }).check({ signal: value }),
      connectTimeoutMs: 'unknown',
      applyTimeoutMs: 'unknown',
      readTimeoutMs: 'unknown',
      pingTimeoutMs: 'unknown',
      maxPendingCalls: 'unknown',
      maxPendingBytes: 'unknown',
    },
    requests: [
      { option: 'endpoints', names: /^(url|host|port|server|node|peer|address(es)?)$/ },
      { option: 'tls', names: /^(ssl|secure|https|ca|cert|key|servername|credential|rejectunauthorized|tls\w+)$/ },
      { option: 'token', names: /^(auth\w*|password|bearer|apikey|secret|\w+token)$/ },
      { option: 'clusterId', names: /^cluster(name)?$/ },
      { option: 'connectTimeoutMs', names: /^((connection|dial)?timeout|deadline)$/ },
      { option: 'applyTimeoutMs', names: /^(request|write|call|command)timeout$/ },
      { option: 'maxPendingCalls', names: /^max(pending|inflight)$/ },
      { option: 'signal', names: /^abort(signal|controller)$/ },
      { names: /^(consistency|session|forward|(key)?prefix|namespace|(max)?(retry|retries)|reconnect|agent|proxy)$/ },
    ],
  }),
  apply: apply.with({ call: 'apply' }),
  applyMany: apply.with({ call: 'applyMany' }),
  read: read.with({ call: 'read' }),
  watch: signal.with({
    call: 'watch',
    types: { from: 'number', progressIntervalMs: 'number' },
    requests: [
      { option: 'from', names: /^((start|from|since|after|min)?(rev|revision|index)|since|after|start)$/ },
      { option: 'progressIntervalMs', names: /^(progress\w*|interval)$/ },
      { names: /^(initial|key|end|consistency)$/, advice: 'the query says what is watched' },
    ],
  }),
  close: callRules.none.with({
    call: 'close',
    types: { timeoutMs: duration, releaseAfterMs: duration },
    requests: [{ option: 'timeoutMs', names: /^(force|grace(ful)?|drain|immediate(ly)?)$/ }],
  }),
};
