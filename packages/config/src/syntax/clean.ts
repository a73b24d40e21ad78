// Every function here keeps line numbers, and every pattern takes linear time.

/** A quoted string, or the rest of the line if it is not closed. Matched so that its content is skipped. */
const quoted = String.raw`"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?`;
const spaces = new RegExp(String.raw`${quoted}|([ \u00a0\u2000-\u200a\u202f\u3000]+)`, 'g');
const comments = new RegExp(String.raw`${quoted}|(?<![:A-Za-z/.])(//.*|/\*[^]*?(?:\*/|$))`, 'g');

/** Removes what editors and web pages add to YAML or JSON. */
export function cleaned(text: string): string {
  // Concatenated files have a byte order mark at the start of a later line.
  const lines = text.replace(/\r\n?/g, '\n').replace(/^[\ufeff\u200b]+/gm, '');
  return withoutJsonComments(withPlainSpaces(lines.endsWith('\x1a') ? lines.slice(0, -1) : lines));
}

/** YAML takes a no-break space for part of a key or value. Next to punctuation it was meant as a space. */
function withPlainSpaces(text: string): string {
  return text.replace(spaces, (match: string, run: string | undefined, at: number) => {
    if (run === undefined) return match;
    const isSyntax = '\n:,-[{'.includes(text[at - 1] ?? '\n') || '\n:#]}'.includes(text[at + run.length] ?? '\n');
    return isSyntax ? ' '.repeat(run.length) : run;
  });
}

/** YAML covers JSON and trailing commas, but not comments. In YAML itself, `//` and `/*` are ordinary text. */
function withoutJsonComments(text: string): string {
  if (!/^\s*[{/]/.test(text)) return text;
  const bare = text.replace(comments, (match: string, comment: string | undefined) =>
    comment === undefined ? match : comment.replace(/[^\n]/g, ' '),
  );
  return bare.trimStart().startsWith('{') ? bare : text;
}

const flowIndicators = '{}[],';
/** Unicode noncharacters, which are reserved for internal use: one for each flow indicator. */
const standIns = '\ufdd0\ufdd1\ufdd2\ufdd3\ufdd4';

/** Hides the punctuation of `${NAME}` from the parser, which would take it for a nested map inside `{ }` or `[ ]`. */
export function withHiddenVariables(text: string): string {
  let depth = 0;
  return text.replace(/\$\{|[{}[\],\n]/g, (token) => {
    if (token === '\n') depth = 0;
    if (token === '${') depth++;
    if (depth === 0) return token;
    if (token === '}') depth--;
    return token.replace(/[{}[\],]/, (mark) => standIns.charAt(flowIndicators.indexOf(mark)));
  });
}

/** Undoes `withHiddenVariables` in one scalar. */
export const withRestoredVariables = (text: string): string =>
  text.replace(/[\ufdd0-\ufdd4]/g, (mark) => flowIndicators.charAt(standIns.indexOf(mark)));
