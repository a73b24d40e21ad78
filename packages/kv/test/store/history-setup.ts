import { KvStateMachine } from '../../src/index.ts';

export function upgraded() {
  const machine = new KvStateMachine();
  machine.onVersionChange({ index: 1 });
  return machine;
}
