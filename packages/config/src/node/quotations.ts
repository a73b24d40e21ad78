import { forOperators as reword } from './operator-words.js';

/** Where a message has an application's words. */
const quotations = [
  // A key or a name. The arguments in `updateNode('a', 'host', 7000)` and `{ consistency: 'local' }` belong to our advice.
  /(?<!\S)'[^']*'(?! \}|, \d+\))/,
  /(?<!\S)"[^"]*"/,
  // What a state machine has thrown, up to our advice.
  /the state machine failed.*?(?:\. The node has stopped|$)/,
];

const quotation = new RegExp(`(${quotations.map(({ source }) => source).join('|')})`, 's');

/**
 * Rewrites a message of the library for operators: methods become `raft` commands, and options configuration keys.
 * What the message quotes stays as it is.
 * @internal
 */
export function forOperators(message: string): string {
  // `split` puts the quotations at the odd positions.
  const parts = message.split(quotation);
  return parts.map((part, i) => (i % 2 === 0 ? reword(part) : part)).join('');
}

// Tells the admin API not to pass it an application's rejections and health checks.
forOperators.libraryTextOnly = true;
