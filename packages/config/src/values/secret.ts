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

/** Masks the user name and password of every URL in `text`. */
export function withoutCredentials(text: string): string {
  return text.replace(/(?<=\/\/)[^/\s]+(?=@)/g, mask);
}

export const isMasked = (secret: Secret): boolean => secret.reveal() === mask;

/** A path for a message, unless it may be a secret that was put in the place of its file. */
export function printablePath(path: string): string {
  const isPath = /^(?:[~.]{0,2}[/\\]|[A-Za-z]:\\).{0,200}$|^.{1,200}\.[a-z]{2,4}$/.test(path);
  // A key in base64 may begin with a slash.
  return isPath && !/[+=@]/.test(path) ? JSON.stringify(path) : 'a file';
}
