import { describe, it } from 'vitest';
import { withoutLeftOut } from '../../packages/testing/src/kit/left-out.ts';

/** Vitest for a kit, without the list of what a run leaves out: here a skipped test is one that the machine cannot run. */
export const kitRunner = withoutLeftOut({ describe, it });
