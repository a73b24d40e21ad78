import { catalogKey } from '../schema/catalog.js';
import type { KeyInfo } from '../schema/key.js';
import { isSecretsVariable, withoutCredentials } from '../values/secret.js';
import { isQuoted } from '../values/text.js';
import type { Environment } from './expand.js';
import type { Finding } from './layer.js';

/** A value that is valid, but probably not what was meant. It is an error, unless `severity` lets it be used as written. */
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
  const otherwise = secret ? 'put it into a file' : 'set it by its RAFT_ variable';
  return {
    found: 'is taken as literal text',
    must: `use \${${shown}} if the environment variable is meant, or else ${otherwise}`,
  };
}

/** Every interval of up to a day, if it is meant as seconds. */
const leastBackupIntervalMs = 100_000;

/**
 * People write a bare number as seconds or as milliseconds, so only a number in code may lack its unit. Even there it must
 * not for a short `backup.interval`, which would soon rotate all earlier backups away.
 */
export function unitDoubt(value: unknown, key: string, isNumberInCode: boolean): Doubt | undefined {
  if (catalogKey(key)?.type.name !== 'duration' || typeof value !== 'number' || value <= 0) return undefined;
  if (isNumberInCode && (key !== 'backup.interval' || value >= leastBackupIntervalMs)) return undefined;
  return { found: `is ${value}`, must: `have a unit: ${value}ms, or ${value}s for seconds` };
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
