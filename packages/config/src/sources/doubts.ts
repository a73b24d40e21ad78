import { parseDuration } from '@raft/core/internal';
import type { KeyInfo } from '../schema/key.js';
import { isSecretsVariable, withoutCredentials } from '../values/secret.js';
import { isQuoted } from '../values/text.js';
import type { Environment } from './expand.js';
import type { Finding } from './layer.js';

/** A warning about a value that is valid, but probably not what was meant. The value is used as written. */
export type Doubt = Required<Pick<Finding, 'found' | 'must'>> & Pick<Finding, 'severity'>;

/** `$NAME`, `$(NAME)` and `%NAME%`, as shells, Kubernetes and Windows write variables. */
const otherVariable = /(?<!\$)\$([A-Za-z_]\w{0,63})|\$\((\w{1,64})\)|%([A-Za-z_]\w{2,63})%/;

export function variableDoubt(text: string, { secret }: KeyInfo['type'], environment: Environment): Doubt | undefined {
  const [whole, ...names] = otherVariable.exec(secret ? text : withoutCredentials(text)) ?? [];
  const name = names.find((one) => one !== undefined);
  if (name === undefined) return undefined;
  const isSet = Object.hasOwn(environment, name);
  // A password may contain `$`, and what follows must not be shown.
  const isName = isSet || /^[A-Z_]*(KEY|TOKEN|SECRET|PASSWORD|DSN|URL)$/.test(name);
  if (secret && whole !== text && !isName) return undefined;
  const shown = secret && !isSecretsVariable(name, whole!, text) ? 'NAME' : name;
  return { found: 'is taken as literal text', must: `use \${${shown}} if the environment variable is meant` };
}

/** A bare number is milliseconds. It is doubted if reading it as seconds comes closer to the default. */
export function unitDoubt(value: unknown, key: KeyInfo | undefined): Doubt | undefined {
  if (key?.type.name !== 'duration' || typeof value !== 'number' || value <= 0 || key.default === '0') return undefined;
  if (value >= Math.max(10, parseDuration(key.default ?? '1s') / Math.sqrt(1_000))) return undefined;
  return {
    found: `is ${value}, which is read as milliseconds`,
    must: `have a unit: ${value}ms, or ${value}s for seconds`,
  };
}

export function doubtsAboutText(text: string, { secret }: KeyInfo['type'], isFromVariable: boolean): Doubt | undefined {
  // `docker run --env-file` keeps the quotes around a value, and YAML does not know typographic ones.
  if (isQuoted(text) && (isFromVariable || !/^['"]/.test(text))) {
    return { found: 'includes its quotation marks', must: 'be written without them' };
  }
  if (text.includes('\ufffd')) {
    return { found: 'contains U+FFFD, the mark of a wrong encoding', must: 'be typed again' };
  }
  if (text !== text.trim() && text.trim() !== '') {
    return {
      found: 'begins or ends with white space, which is part of it',
      must: `be written without${secret ? ' it, on every node' : ' it'}`,
    };
  }
  if (/[\p{Cc}\u00a0\u200b\ufeff]/u.test(text.trim())) {
    return { found: 'contains a control character or an invisible one', must: 'be typed again' };
  }
  return undefined;
}

export function lineEndDoubt(): Doubt {
  return {
    found: 'comes from a variable whose line end is ignored',
    must: `be written "\${NAME}\\n" if the cluster was started with version 0.1.0, which keeps the line end`,
    severity: 'note',
  };
}
