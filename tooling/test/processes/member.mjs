import { serve } from '../../processes/serve.mjs';

let plan;

serve({
  start: (given) => (plan = given),
  isLeader: () => plan.id === 'n2',
  plan: () => plan,
  hang: () => new Promise(() => {}),
});
