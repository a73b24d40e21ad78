/** An action has changed nothing, and its message says why. */
export class Refusal extends Error {}
