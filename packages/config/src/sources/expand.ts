import { limits } from '../syntax/limits.js';
import { isSecretsVariable } from '../values/secret.js';

/** Environment variables, as in `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** The expanded text, or what is missing: completes "must have …". */
export type Expansion = { readonly text: string } | { readonly missing: string };

interface Variable {
  readonly name: string;
  /** Whether an empty value counts as unset: `:-` instead of `-`. */
  readonly skipsEmpty: boolean;
  readonly fallback: readonly Part[] | null;
}

type Part = string | Variable;

class Missing extends Error {
  constructor(
    message: string,
    readonly variable?: string,
  ) {
    super(message);
  }
}

const escaping = '(for the characters themselves write $${)';

/** Returns the value of a variable. */
type Lookup = (name: string) => string | undefined;

/** The start of a variable up to its name's end, `$${` for the characters `${`, a closing brace, or other text. */
const tokens = /\$\$\{|\$\{(?:[A-Za-z_]\w*(?::?-|\}))?|\}|[^$}]+|\$/g;

export const hasVariables = (text: string): boolean => text.includes('${');

/**
 * Replaces `${NAME}`, `${NAME:-default}` and `${NAME-default}`. A default may contain variables; a variable's value is
 * not expanded again. With `isSecret`, the result quotes no part of `text`.
 */
export function expand(text: string, lookUp: Lookup, isSecret = false): Expansion {
  try {
    return { text: filledIn(partsOf((text.match(tokens) ?? []).reverse(), 0), lookUp) };
  } catch (error) {
    if (!(error instanceof Missing)) throw error;
    const { variable, message } = error;
    if (!isSecret || variable === undefined || isSecretsVariable(variable, `\${${variable}}`, text)) {
      return { missing: message };
    }
    return { missing: `a value for the environment variable that it names after \${ ${escaping}` };
  }
}

/** Pops tokens from `rest`, which is reversed, up to the end or to the brace that closes a default. */
function partsOf(rest: string[], depth: number): Part[] {
  if (depth > limits.depth) throw new Missing(`at most ${limits.depth} levels of variables in defaults`);
  const isDefault = depth > 0;
  const parts: Part[] = [];
  for (let token = rest.pop(); token !== undefined; token = rest.pop()) {
    if (token === '}' && isDefault) return parts;
    if (token === '${') throw new Missing(`the name of a variable after \${ ${escaping}`);
    if (token === '$${') parts.push('${');
    else parts.push(token.startsWith('${') ? variableOf(token, rest, depth) : token);
  }
  if (isDefault) throw new Missing(`a } that closes the \${ ${escaping}`);
  return parts;
}

function variableOf(token: string, rest: string[], depth: number): Variable {
  const [, name = '', operator] = /^\$\{(\w+)(.*)$/.exec(token) ?? [];
  return { name, skipsEmpty: operator === ':-', fallback: operator === '}' ? null : partsOf(rest, depth + 1) };
}

function filledIn(parts: readonly Part[], lookUp: Lookup): string {
  const texts = parts.map((part) => {
    if (typeof part === 'string') return part;
    const value = lookUp(part.name);
    if (value !== undefined && !(part.skipsEmpty && value === '')) return value;
    if (part.fallback !== null) return filledIn(part.fallback, lookUp);
    throw new Missing(`the environment variable ${part.name}, or a default: \${${part.name}:-default}`, part.name);
  });
  return texts.join('');
}
