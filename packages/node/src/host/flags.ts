/** One of Node's flags, with its value if it has one. */
export type Flag = readonly [name: string, value?: string];

/** Node's flags, from `NODE_OPTIONS` and then the command line. */
export function flagsOfProcess(): Flag[] {
  const fromVariable = process.env.NODE_OPTIONS?.match(/(?:[^\s"]|"(?:\\.|[^"\\])*")+/g) ?? [];
  const unquoted = (word: string): string =>
    word.replace(/"((?:\\.|[^"\\])*)"/g, (_, text: string) => text.replace(/\\(.)/g, '$1'));
  return [fromVariable.map(unquoted), process.execArgv].flatMap(flagsIn);
}

/** A flag's separate value never starts with a dash, so no list of the flags that take a value is needed. */
function flagsIn(words: readonly string[]): Flag[] {
  return words.flatMap((word, i): Flag[] => {
    if (!/^--?[^-]/.test(word)) return [];
    const next = words[i + 1];
    const [given = '', value = next?.startsWith('-') ? undefined : next] = word.split(/=(.*)/s);
    const name = given.replaceAll('_', '-');
    return [value === undefined ? [name] : [name, value]];
  });
}

/**
 * Converts a flag to arguments for `execArgv`. A long flag becomes `--name=value`, because a worker ignores all
 * arguments after one that it does not expect.
 */
const wordsOf = ([name, value]: Flag): string[] =>
  value === undefined ? [name] : name.startsWith('--') ? [`${name}=${value}`] : [name, value];

/**
 * Calls `start` with the flags that a worker accepts. A worker rejects process-wide flags, such as V8's. Node has no
 * list of those, but names them in its error, so the call is repeated without them.
 */
export function withAcceptedFlags<T>(flags: readonly Flag[], start: (execArgv: string[]) => T): T {
  try {
    return start(flags.flatMap(wordsOf));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== 'ERR_WORKER_INVALID_EXEC_ARGV') throw error;
    const named = message.split(/[\s,=]/);
    const others = flags.filter(([name]) => !named.includes(name));
    if (others.length === flags.length) throw error;
    return withAcceptedFlags(others, start);
  }
}
