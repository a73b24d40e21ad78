/** The `build` script of the tooling: writes the pages of the manual that are made from the built packages. */
import { rejectEditedSources } from './lib/edited-sources.mjs';
import { runGenerator } from './lib/generated.mjs';

await runGenerator('tooling/scripts/lib/configuration-page.mjs');
await runGenerator('tooling/scripts/lib/embedded-list.mjs');
rejectEditedSources();
