import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { type LoggerLike, type RaftError, silentLogger, type TlsCredentials, type TlsSource } from '@raft/core';
import { type CertificateDetails, inspectCertificates } from '../certificates/inspect.js';
import type { CertificateFiles } from '../certificates/write-files.js';
import { invalid, reasonOf } from '../errors.js';
import { FileWatch } from './file-watch.js';
import { checkReplacement, credentialsFrom, pathsOf } from './load.js';

export interface TlsFilesOptions extends CertificateFiles {
  /**
   * Milliseconds between two looks at the files; 0: they are read again only by `reload`. What has changed is taken over
   * by the second look that finds it the same. Default 1,000.
   */
  readonly checkIntervalMs?: number;
  /** Told about every replacement, and about files that are refused. Default: silent. */
  readonly logger?: LoggerLike;
}

/** Until when a certificate is good, for health and metrics. */
export type CertificateExpiry = Pick<CertificateDetails, 'subject' | 'notAfter' | 'daysLeft'>;

/** Credentials that follow their files. */
export interface TlsFiles extends TlsSource {
  /** Why what the files contain now is not in use; `undefined` when it is. */
  readonly problem: RaftError | undefined;
  /**
   * Reads the files now. Resolves to whether the credentials have changed. Rejects with `RAFT_INVALID_CONFIG` when they
   * cannot be used; those in use stay in use then.
   */
  reload(): Promise<boolean>;
  /** Every certificate in use: the own one first, the authorities last. */
  expiry(): CertificateExpiry[];
  /** Ends the looks at the files. `current` stays as it is. Idempotent. */
  close(): void;
}

const refusal = (error: unknown): RaftError => invalid('TLS credentials', [reasonOf(error)], error);

class WatchedTlsFiles implements TlsFiles {
  readonly #files: CertificateFiles;
  readonly #logger: LoggerLike;
  readonly #listeners = new Set<() => void>();
  readonly #watch: FileWatch | undefined;
  #current: TlsCredentials;
  #problem: RaftError | undefined;
  /** One reading after the other, so that the last one wins. Never rejects. */
  #lastReload: Promise<unknown> = Promise.resolve();

  constructor({ checkIntervalMs = 1000, logger = silentLogger, ...files }: TlsFilesOptions) {
    this.#files = files;
    this.#logger = logger;
    const paths = pathsOf(files);
    const texts = paths.map((path) => readFileSync(path, 'utf8'));
    this.#current = credentialsFrom(files, texts);
    const [own] = this.expiry();
    if (own !== undefined && own.daysLeft < 0) {
      logger.error({ ...own }, 'the TLS certificate has expired: nobody accepts it. Renew it; a restart is not needed');
    }
    if (checkIntervalMs === 0) return;
    this.#watch = new FileWatch({ paths, intervalMs: checkIntervalMs, onChange: () => this.#follow() });
  }

  get current(): TlsCredentials {
    return this.#current;
  }

  get problem(): RaftError | undefined {
    return this.#problem;
  }

  onChange(listener: () => void): () => void {
    // One entry for each call, also of the same function.
    const entry = (): void => listener();
    this.#listeners.add(entry);
    return () => void this.#listeners.delete(entry);
  }

  reload(): Promise<boolean> {
    const reload = this.#lastReload.then(() => this.#reload());
    this.#lastReload = Promise.allSettled([reload]);
    return reload;
  }

  expiry(): CertificateExpiry[] {
    const { cert, ca = '' } = this.#current;
    return inspectCertificates(`${cert}\n${ca}`).map(({ subject, notAfter, daysLeft }) => ({
      subject,
      notAfter,
      daysLeft,
    }));
  }

  close(): void {
    this.#watch?.stop();
  }

  async #reload(): Promise<boolean> {
    try {
      const texts = await Promise.all(pathsOf(this.#files).map((path) => readFile(path, 'utf8')));
      const next = credentialsFrom(this.#files, texts);
      checkReplacement(this.#current, next, this.#files);
      this.#problem = undefined;
      return this.#replaceBy(next);
    } catch (error) {
      this.#problem = refusal(error);
      throw this.#problem;
    }
  }

  #replaceBy(next: TlsCredentials): boolean {
    const { cert, key, ca } = this.#current;
    if (next.cert === cert && next.key === key && next.ca === ca) return false;
    this.#current = next;
    const [own] = this.expiry();
    this.#logger.info({ ...own }, 'TLS credentials were replaced by what their files contain now');
    for (const listener of [...this.#listeners]) this.#tell(listener);
    return true;
  }

  /** What a listener throws is its own affair: the others are told all the same. */
  #tell(listener: () => void): void {
    try {
      listener();
    } catch (error) {
      this.#logger.error({ err: error }, 'a listener to new TLS credentials has failed');
    }
  }

  /** A change that was found: refused credentials are logged once, and looked at again until they can be used. */
  async #follow(): Promise<boolean> {
    const before = this.#problem?.message;
    try {
      await this.reload();
      return true;
    } catch (error) {
      const message = reasonOf(error);
      if (message !== before) this.#logger.error({ err: error }, `${message}. The credentials in use stay in use`);
      return false;
    }
  }
}

/**
 * Credentials from PEM files, for transports and servers: replace the files, and new connections use what they contain.
 * Files that do not fit together are refused, and what was in use stays in use.
 *
 * A certificate that has expired is taken at first, so that the node is there to say so, but never in the place of one
 * that is good.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` when the files cannot be read or used.
 */
export function tlsFiles(options: TlsFilesOptions): TlsFiles {
  try {
    return new WatchedTlsFiles(options);
  } catch (error) {
    throw refusal(error);
  }
}
