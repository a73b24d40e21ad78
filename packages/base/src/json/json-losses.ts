/** Far above real documents, and below the depth at which `JSON.stringify` overflows the stack. */
const maxDepth = 1_000;

interface JsonLoss {
  readonly reason: 'number' | 'duplicate-key' | 'depth';
  readonly message: string;
}

const excerpt = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

/** The significant digits of a decimal number. */
function digitsOf(literal: string): string {
  const digits = literal
    .split(/e/i, 1)[0]!
    .replace(/^[-0.]+/, '')
    .replace('.', '');
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return digits.slice(0, end);
}

function isRounded(literal: string): boolean {
  if (literal.length <= 15 && !/e/i.test(literal)) return false;
  const value = Number(literal);
  if (!Number.isFinite(value)) return true;
  const digits = digitsOf(literal);
  if (digits === digitsOf(String(value))) return false;
  // Other languages print a double with 17 digits, 0.1 as 0.10000000000000001. That is the same number.
  return Number.isInteger(value) || digits.length > 17 || digits !== digitsOf(value.toPrecision(digits.length));
}

const unquoted = (literal: string): string => (literal.includes('\\') ? JSON.parse(literal) : literal.slice(1, -1));

/** The position after the string that starts at `start`. */
function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at + 1;
}

/** Finds the first thing in a valid JSON text that would not survive parsing and storing. Takes linear time. */
export function findLoss(text: string): JsonLoss | undefined {
  const token = /[{}[\]":]|-?\d[\d.eE+-]*/g;
  /** For each open object, its keys. */
  const open: (Set<string> | undefined)[] = [];
  let lastString = '';
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const [found] = match;
    if (found === '"') {
      token.lastIndex = endOfString(text, match.index);
      lastString = text.slice(match.index, token.lastIndex);
    } else if (found === ':') {
      const key = unquoted(lastString);
      const keys = open.at(-1)!;
      if (keys.has(key)) {
        return {
          reason: 'duplicate-key',
          message: `has the key ${excerpt(lastString)} twice in one object; remove one`,
        };
      }
      keys.add(key);
    } else if (found === '{' || found === '[') {
      if (open.push(found === '{' ? new Set() : undefined) > maxDepth) {
        return { reason: 'depth', message: `is nested deeper than the limit of ${maxDepth} levels` };
      }
    } else if (found === '}' || found === ']') open.pop();
    else if (isRounded(found)) {
      const message = `has the number ${excerpt(found)}, which would be rounded to ${Number(found)}; send it as a string`;
      return { reason: 'number', message };
    }
  }
  return undefined;
}
