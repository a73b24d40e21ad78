/** Starts a member, reads from its map, and stops it. The first run fills the map. */
import { account, loneMember } from './parts.mjs';

/** @type {import('./parts.mjs').Plan} */
const plan = JSON.parse(process.argv[2] ?? '');
const member = await loneMember(plan);
if ((await member.kv.get('account-0')) === null) {
  const entries = Array.from({ length: plan.records }, (_, id) => ({ key: `account-${id}`, value: account(id) }));
  const failed = (await member.kv.setMany(entries)).find((outcome) => outcome.status === 'rejected');
  if (failed) throw failed.reason;
}
await member.stop();
