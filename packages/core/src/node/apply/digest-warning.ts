import { type Logger, silentLogger } from '../../contracts/logger.js';

/**
 * The text of a promise or another object. It is looked for in the text, because that is all that the node gets of the
 * state machines beside the map. The text itself is still sent and stored, as members of other releases do.
 */
const objectText = /\[object \w+\]/;

const message =
  'the digest of a state machine is a promise or another object, so a member whose state differs goes unnoticed. Make it synchronous, and return a string or a number';

/** Warns once of a digest that is the same for every state. */
export class DigestWarning {
  private hasWarned = false;

  constructor(private readonly options: { readonly logger: Logger }) {}

  check(digests: readonly string[]): void {
    if (this.hasWarned || !digests.some((digest) => objectText.test(digest))) return;
    this.hasWarned = true;
    const { logger } = this.options;
    if (logger === silentLogger) process.emitWarning(message, 'RaftDigestWarning');
    else logger.warn({}, message);
  }
}
