import type { Host } from './model.js';

/** Whether the host is one of the plan's `learners`. */
export function staysLearner({ number, world: { plan } }: Host): boolean {
  return number >= plan.nodes + plan.spares;
}
