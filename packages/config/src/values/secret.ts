/** What is shown instead of a secret. */
export const mask = '***';

/** Text that is never shown by accident: printed, logged, inspected or turned into JSON it is `***`. */
export class Secret {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /** The secret itself. */
  reveal(): string {
    return this.#text;
  }

  toString(): string {
    return mask;
  }

  toJSON(): string {
    return mask;
  }

  /** What `console.log` and `util.inspect` show. */
  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return mask;
  }
}

/** Masks the user name and password of every URL in `text`, also if the password has a `/` or a space, or the URL no scheme. */
export function withoutCredentials(text: string): string {
  const end = text.lastIndexOf('@');
  const start = /^(?:[a-z][a-z\d+.-]*:\/\/)?(?=[^/\\:@]*:(?!\/\/|\\|\d+\/))/i.exec(text)?.[0];
  if (start !== undefined && text.indexOf(':', start.length) < end) return start + mask + text.slice(end);
  return text.replace(/(?<=\/\/)[^/\s]+(?=@)/g, mask);
}

/** Whether `text` has the password of a URL, or its beginning, which is left if a list was split at a comma in the password. */
export const mayHavePassword = (text: string): boolean =>
  withoutCredentials(text) !== text || /:\/\/[^/:[]*:(?!(?:\d+|\$\{\w+(?::?-\d+)?\})(?:[/,\s"']|$))/.test(text);

/**
 * Whether a message about a secret may name the variable in it. `Zk3${Qp9v}` can be a generated secret, so the reference
 * must be the whole value, and the name must say what it holds.
 */
export function isSecretsVariable(name: string, reference: string, value: string): boolean {
  return reference === value && /^[A-Z\d_]*(KEYS?|TOKENS?|SECRET|PASSWORD|PASSPHRASE|DSN|URL)(_[A-Z\d_]+)?$/.test(name);
}

export const isMasked = (secret: Secret): boolean => secret.reveal() === mask;

/** A path for a message, unless it may be a secret that was put in the place of its file. */
export function printablePath(path: string): string {
  const isPath = /^(?:[~.]{0,2}[/\\]|[A-Za-z]:\\).{0,200}$|^.{1,200}\.[a-z]{2,4}$/.test(path);
  // A key in base64 may begin with a slash.
  return isPath && !/[+=@]/.test(path) ? JSON.stringify(path) : 'a file';
}

/** The name of a configuration file for a message, unless it is the text of a configuration, which may hold secrets. */
export const printableFile = (file: string): string =>
  /\n|\{\s*"|\w: /.test(file) ? 'the text that was given as the name of a file' : file;
