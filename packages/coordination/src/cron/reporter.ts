import { causesText } from '../error-text.js';

/** A problem that lasts is reported again after this long. */
export const repeatMs = 3_600_000;

/** The message and causes of whatever was thrown, which may be a value that throws when it is converted to text. */
export function messageOf(error: unknown): string {
  try {
    return String(error instanceof Error ? error.message : error).slice(0, 1_000) + causesText(error);
  } catch {
    return 'a value that has no text was thrown';
  }
}

/** Calls a schedule's `onError`, and turns errors of that callback into process warnings. */
export class Reporter {
  readonly #lasting = new Map<string, { readonly subject: unknown; readonly at: number }>();
  readonly #name: string;
  readonly #onError: ((error: unknown) => unknown) | undefined;

  constructor(name: string, onError: ((error: unknown) => unknown) | undefined) {
    this.#name = name;
    this.#onError = onError;
  }

  report(error: unknown): void {
    const onError = this.#onError ?? (() => this.#warn(messageOf(error)));
    new Promise((resolve) => resolve(onError(error))).catch((thrown: unknown) =>
      this.#warn(`its onError has thrown: ${messageOf(thrown)}. It was given: ${messageOf(error)}`),
    );
  }

  /**
   * Reports a lasting problem at most once an hour for each `kind`. A different `subject`, such as another error code,
   * is reported at once.
   */
  remind(kind: string, subject: unknown, now: number, error: () => unknown): void {
    const last = this.#lasting.get(kind);
    if (last !== undefined && last.subject === subject && Math.abs(now - last.at) < repeatMs) return;
    this.#lasting.set(kind, { subject, at: now });
    this.report(error());
  }

  /** Marks a problem as resolved, so that its next occurrence is reported at once. */
  forget(kind: string): void {
    this.#lasting.delete(kind);
  }

  #warn(message: string): void {
    process.emitWarning(`cron job '${this.#name}': ${message}`, 'RaftCronWarning');
  }
}
