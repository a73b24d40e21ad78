import fc from 'fast-check';
import { EntryBlock, EntryType, type Proposal } from '../../src/contracts/entry-block.js';

const types = fc.constantFrom(...Object.values(EntryType));
const proposals: fc.Arbitrary<Proposal> = fc.record(
  {
    type: types,
    data: fc.uint8Array({ maxLength: 40 }),
    trace: fc.string({ unit: 'binary-ascii', maxLength: 60 }),
  },
  { requiredKeys: ['type', 'data'] },
);
export const batches = fc.array(proposals, { minLength: 1, maxLength: 12 });
export const times = { clusterTime: 12.5, wallTime: 1_700_000_000_000 };

export function corrupt(bytes: Uint8Array): unknown {
  try {
    EntryBlock.decode(bytes);
  } catch (error) {
    return error;
  }
  return undefined;
}
