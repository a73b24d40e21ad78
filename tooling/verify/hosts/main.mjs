/** Runs one situation of `verify -- hosts`, in namespaces of its own. Its arguments are the situation's name, and the plan as JSON. */
import { audit } from './audit.mjs';
import { NameService } from './name-service.mjs';
import { Network } from './network.mjs';
import { Site } from './site.mjs';
import { situations } from './situations/index.mjs';

const [name = '', plan = ''] = process.argv.slice(2);
const situation = situations[name];
if (situation === undefined) throw new Error(`unknown situation "${name}"`);

const network = new Network(situation.family ?? 'ipv4');
// Temporary files go to the private /run too, so that even a killed run leaves none.
process.env.TMPDIR = '/run';
const site = new Site(JSON.parse(plan), network, await NameService.start(network));
/** @type {string | undefined} */
let error;
try {
  await situation.run(site);
  site.lines.push(await audit(site));
} catch (thrown) {
  error = thrown instanceof Error ? thrown.message : String(thrown);
}
process.send?.({ lines: site.lines, error }, () => process.exit());
