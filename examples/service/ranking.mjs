// A state machine beside the map: it counts logins, and tells each user their rank in the same atomic step.
import { defineStateMachine } from '@raft/state-machine';

export const ranking = defineStateMachine({
  module: import.meta.url,
  initial: { logins: /** @type {Map<string, number>} */ (new Map()) },
  commands: {
    logIn({ logins }, /** @type {string} */ user) {
      const count = (logins.get(user) ?? 0) + 1;
      logins.set(user, count);
      return 1 + [...logins.values()].filter((other) => other > count).length;
    },
  },
  queries: { top: ({ logins }) => [...logins].sort((a, b) => b[1] - a[1]).slice(0, 3) },
});
