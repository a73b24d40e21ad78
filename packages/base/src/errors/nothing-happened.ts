/**
 * Cuts off the promise that a rejected command had no effect. It is untrue if an earlier attempt may have been applied.
 */
export function withoutNothingHappened(message: string): string {
  return message.replace(/[;:] nothing happened.*/, '');
}
