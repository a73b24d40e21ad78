// Every function here keeps line numbers, and every pattern takes linear time.

/** A quoted string, or the rest of the line if it is not closed. Matched so that its content is skipped. */
const quoted = String.raw`"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?`;
const comments = new RegExp(String.raw`${quoted}|(?<![:A-Za-z/.])(//.*|/\*[^]*?(?:\*/|$))`, 'g');

/** YAML covers JSON and trailing commas, but not comments. In YAML itself, `//` and `/*` are ordinary text. */
export function withoutJsonComments(text: string): string {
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
