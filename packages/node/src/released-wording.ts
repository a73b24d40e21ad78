/**
 * The places where this package recognizes a message by its words. Releases mix in a cluster, so those words are an
 * interface. `tooling/test/matched-sentences.test.ts` names the producer of each, and fails if a producer changes.
 */

/** Whether the map has rejected a call for a state machine beside it. Every release of the map uses one of these messages. */
export function saysUnknownToMap(message: string): boolean {
  return /a (?:command's type must be set, cas|query's type must be get, range|watch has no field 'type')/.test(
    message,
  );
}

/** Removes the configuration file from advice for operators, because `joinCluster` needs none. */
export function withoutConfigFile(advice: string): string {
  return advice.replace(' -c FILE', '');
}
