/** Generates schema.json from the declared keys. */
import { configJsonSchema } from '@raft/config/internal';

export function generate() {
  return { 'packages/config/schema.json': `${JSON.stringify(configJsonSchema(), null, 2)}\n` };
}
