import { isTree, isWords, keyOf, type Path, pathText, printableKey, valueAt } from '../path.js';
import type { ConfigProblem } from '../problems.js';
import { catalog, catalogKey, isInSecret } from '../schema/catalog.js';
import type { ResolvedConfig } from '../schema/config.js';
import { forgeAdvice, forgeValueAdvice } from '../schema/forge-keys.js';
import { nearestKey } from '../schema/nearest.js';
import type { Finding, Origin } from '../sources/layer.js';
import { mayHavePassword, withoutCredentials } from '../values/secret.js';
import type { Rule } from './rule.js';

const longestValue = 60;
const soundsSecret = /secret|passw|token|key|dsn|credential/i;

const groupsWithSecrets = new Set(
  catalog.filter(({ keys }) => keys.some(({ type }) => type.secret)).map(({ path }) => path),
);

interface Place extends Origin {
  readonly path: Path;
  readonly subject?: string;
}

/** A value that is invalid or missing; `must` completes "must …". */
export function wrongValue(place: Place, given: unknown, must: string): ConfigProblem {
  const value = shown(place.path, given);
  if (given === undefined) return problem(place, value, must, `is missing: it must ${must}`);
  const advice = forgeValueAdvice(pathText(place.path), given);
  if (advice !== undefined) return problem(place, value, must, `${butMust(value, must)}; ${advice}`);
  const hint = typeof given === 'string' && /^\$[\w(]/.test(given) ? '; write an environment variable as ${NAME}' : '';
  return problem(place, value, must, `${butMust(value, must)}${hint}`);
}

export function describeFinding(finding: Finding): ConfigProblem {
  const { found, must, nearest = null, severity = 'error' } = finding;
  const rule = `${severity === 'error' ? 'must' : 'should'} ${must}`;
  const described = problem(finding, null, must, found === undefined ? rule : `${found}, but ${rule}`);
  return { ...described, nearest, ...(severity === 'note' && { severity }) };
}

/** `isBesideSecret`: a secret of the same group is on the key's line. */
export function unknownKey(place: Place, given: unknown, isBesideSecret: boolean): ConfigProblem {
  const advice = forgeAdvice(pathText(place.path));
  if (advice !== undefined) return problem(place, null, 'be a known key', advice);
  const parent = place.path.slice(0, -1);
  const name = String(place.path.at(-1));
  const nearest = nearestKey(pathText([...parent, name.replace(/[:=\s].*/s, '')]));
  // `{ api_key: abc,def }` and `tokens: [{ abc: admin }]` turn a secret, or a part of it, into a key.
  const mayBeSecret =
    isBesideSecret ||
    isInSecret(parent) ||
    (groupsWithSecrets.has(pathText(parent)) && (given === null || !isWords(name)));
  const path = mayBeSecret && nearest === null ? [...parent, '…'] : place.path;
  const hints = [
    nearest !== null && `did you mean ${nearest}?`,
    /[:=]/.test(name) && 'write a colon and a space after a key',
    name.includes('.') && nearest !== null && 'write each part of it as a key of its own, indented',
    (given === null || isBesideSecret) && nearest === null && 'quote a value that contains a comma',
  ];
  const sentence = ['is not a known key', ...hints.filter(Boolean)].join('; ').replace('?;', '?');
  // The key that was meant may be a secret of its group, even if another key is nearer.
  const isOpaque = groupsWithSecrets.has(pathText(parent)) || (nearest === null && typeof given === 'string');
  const value = isOpaque || soundsSecret.test(name) ? null : shown(nearest?.split('.') ?? path, given);
  return { ...problem({ ...place, path }, mayBeSecret ? null : value, 'be a known key', sentence), nearest };
}

/** A broken rule between keys, with the values of the keys that it names. */
export function brokenRule(rule: Rule, config: ResolvedConfig, origin: Origin, verb?: 'should'): ConfigProblem {
  const must = rule.must.replace(/`([a-z_.]+)`/g, (_, other: string) => {
    const value = valueText(other, config);
    return value === null || catalogKey(other)?.type.name === 'flag' ? other : `${other} (${value})`;
  });
  const value = valueText(rule.key, config);
  const broken = problem({ path: rule.key.split('.'), ...origin }, value, must, butMust(value, must, verb));
  return rule.severity === undefined ? broken : { ...broken, severity: rule.severity };
}

const butMust = (value: string | null, must: string, verb = 'must'): string =>
  value === null ? `${verb} ${must}` : `is ${value}, but ${verb} ${must}`;

function problem(place: Place, value: string | null, rule: string, sentence: string): ConfigProblem {
  const { source, line } = place;
  const path = pathText(place.path.map((part) => (typeof part === 'string' ? printableKey(part) : part)));
  const { subject = path === '' ? 'the file' : path } = place;
  const message = `${line === null ? source : `${source}:${line}`}: ${subject} ${sentence}`;
  return { path, source, line, value, rule, nearest: null, message: withVisibleCharacters(message) };
}

/** Control characters must not reach a terminal, and an invisible character may be the very mistake. */
const withVisibleCharacters = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}\u00a0]/gu, (one) => `\\u${one.codePointAt(0)!.toString(16).padStart(4, '0')}`);

/** A value as it was written; null if it is a secret, or may contain one. */
function shown(path: Path, value: unknown): string | null {
  const key = catalogKey(pathText(keyOf(path)));
  if (value === undefined || (key?.type.secret ?? soundsSecret.test(pathText(path)))) return null;
  if (value === null || value === '') return 'empty';
  if (Array.isArray(value)) return 'a list';
  if (isTree(value)) return 'a group of keys';
  if (typeof value !== 'string') return String(value);
  // A line that lacks the space after its colon becomes the value of the line above.
  if (key === undefined || soundsSecret.test(value) || value.includes('\n')) return null;
  const masked = withoutCredentials(value);
  if (masked === value && mayHavePassword(value)) return null;
  const text = JSON.stringify(masked);
  return text.length > longestValue ? `${text.slice(0, longestValue)}…` : text;
}

/** An effective value in file notation; null for secrets, lists and unset keys. */
function valueText(path: string, config: ResolvedConfig): string | null {
  const type = catalogKey(path)?.type;
  const value = valueAt(config, path.split('.'));
  if (type === undefined || type.secret || type.form === 'list' || value === undefined) return null;
  return withoutCredentials(type.format(value));
}
