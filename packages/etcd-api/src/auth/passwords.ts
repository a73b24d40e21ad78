/**
 * A password is stretched with scrypt into a signing key, and only the salt and the public key are stored. A login signs its token with
 * that key, so every member can verify it, while nobody can forge one from the log or a backup.
 */
import { createPrivateKey, createPublicKey, type KeyObject, randomBytes, scrypt } from 'node:crypto';
import { etcdError } from '../protocol/errors.js';

/** A stored hash is `scheme$salt$publicKey`. The scheme stands for these costs: 16 MiB and about 50 ms, like etcd's default. */
const scheme = 'scrypt14-ed25519';
const costs = { N: 2 ** 14, r: 8, p: 1 };
/** What precedes the 32 bytes of an Ed25519 key in PKCS #8 (RFC 8410). */
const pkcs8Prefix = Buffer.from('302e020100300506032b657004220420', 'hex');

/** Who waits for a hash. */
export interface Asker {
  readonly address: string;
  isWaiting(): boolean;
}

interface Job {
  readonly askers: Asker[];
  readonly key: Promise<KeyObject>;
  start(): void;
}

const publicPartOf = (key: KeyObject): string => String(createPublicKey(key).export({ format: 'jwk' }).x);

/** Undefined for a hash of another scheme. */
export function publicKeyOf(hash: string | null): KeyObject | undefined {
  const x = partsOf(hash)?.publicPart;
  return x === undefined ? undefined : createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' });
}

function partsOf(hash: string | null): { readonly salt: string; readonly publicPart: string } | undefined {
  const [found, salt = '', publicPart = ''] = hash?.split('$') ?? [];
  return found === scheme && /^[\w-]{43}$/.test(publicPart) ? { salt, publicPart } : undefined;
}

/**
 * Hashes one password at a time, because storage shares Node's thread pool. Each pair of address and user takes its
 * turn, so a client that guesses does not keep others from logging in. What waits is bounded by the budget, which
 * counts each call until its hash is done or skipped.
 */
export class Passwords {
  readonly #queues = new Map<string, Job[]>();
  /** By salt and password: the clients of one user, which all reconnect at once after a failure, share one hash. */
  readonly #pending = new Map<string, Job>();
  #isRunning = false;

  async hash(password: string, asker: Asker): Promise<string> {
    const salt = randomBytes(16).toString('base64url');
    return [scheme, salt, publicPartOf(await this.#keyOf(password, salt, asker, asker.address))].join('$');
  }

  /** The user's signing key; undefined if the password is wrong. */
  async check(password: string, hash: string, asker: Asker): Promise<KeyObject | undefined> {
    const parts = partsOf(hash);
    const key = parts && (await this.#keyOf(password, parts.salt, asker, `${asker.address} ${parts.salt}`));
    return key !== undefined && publicPartOf(key) === parts?.publicPart ? key : undefined;
  }

  #keyOf(password: string, salt: string, asker: Asker, queue: string): Promise<KeyObject> {
    const id = `${salt}$${password}`;
    const known = this.#pending.get(id);
    known?.askers.push(asker);
    if (known !== undefined) return known.key;
    const askers = [asker];
    const { promise: started, resolve: start } = Promise.withResolvers<void>();
    const key = started
      .then(() =>
        askers.some((one) => one.isWaiting()) ? derive(password, salt) : Promise.reject(etcdError('timeout')),
      )
      .finally(() => {
        this.#pending.delete(id);
        this.#startNext();
      });
    const job = { askers, key, start };
    this.#pending.set(id, job);
    if (!this.#queues.has(queue)) this.#queues.set(queue, []);
    this.#queues.get(queue)!.push(job);
    if (!this.#isRunning) this.#startNext();
    return key;
  }

  #startNext(): void {
    const [first] = this.#queues;
    this.#isRunning = first !== undefined;
    if (first === undefined) return;
    const [queue, jobs] = first;
    jobs.shift()!.start();
    this.#queues.delete(queue);
    if (jobs.length > 0) this.#queues.set(queue, jobs);
  }
}

function derive(password: string, salt: string): Promise<KeyObject> {
  return new Promise((resolve, reject) => {
    scrypt(password, salt, 32, costs, (error, seed) => {
      if (error !== null) reject(error);
      else resolve(createPrivateKey({ key: Buffer.concat([pkcs8Prefix, seed]), format: 'der', type: 'pkcs8' }));
    });
  });
}
