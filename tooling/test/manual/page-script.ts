/**
 * Turns pages of the manual into a bash script that does what a reader would.
 *
 * - A block whose first line is `// NAME.EXT` or `# NAME.EXT` is saved as that file.
 * - A `sh` block is run. Its output must contain the text of each `# prints: TEXT`.
 * - `<!-- setup: LINES -->` is run too. It provides what the page assumes, and can call the functions of fixtures.sh.
 * - A loopback URL in the text must respond without an error at that point.
 * - A `sh` block is left out below `<!-- not run: REASON -->`, and below the marks of checks in `npm run verify`.
 */
const parts =
  /(?:<!-- (?<skip>not run|install|runbook): [^>]+-->\s*)?^ *```(?<language>\w*)\n(?<code>.*?)^ *```$|<!-- setup:(?<setup>.*?)-->|(?<url>http:\/\/(?:127\.0\.0\.1|localhost):\d+(?:[\w/?=&.-]*[\w/])?)/gms;

export const blockMark = '::: block';

export function scriptOf(text: string) {
  const lines = [];
  /** For each block that is run, what it must print. */
  const expected = [];
  for (const { groups } of text.matchAll(parts)) {
    const { skip, language, code = '', setup, url } = groups;
    const file = /^(?:\/\/|#) ([\w./-]+\.\w+)\n/.exec(code)?.[1];
    if (setup !== undefined) lines.push(setup);
    else if (file !== undefined) {
      lines.push(`mkdir -p "$(dirname ${file})"; cat > ${file} <<'END_OF_FILE'\n${code}END_OF_FILE`);
    } else if (url !== undefined || (language === 'sh' && skip === undefined)) {
      lines.push(`echo '${blockMark}'`, url === undefined ? code : `curl -fsS -o /dev/null '${url}'`);
      expected.push(code.match(/(?<=# prints: ).*/g) ?? []);
    }
  }
  return { script: lines.join('\n'), expected };
}
