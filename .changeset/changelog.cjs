/** The entries of a changelog. The default format adds a commit hash to each, and a line for every commit of every dependency. */

/** @param {{ summary: string }} changeset */
exports.getReleaseLine = async ({ summary }) =>
  summary.startsWith('- ') ? summary.trim() : `- ${summary.trim().replace(/\n(?=.)/g, '\n  ')}`;

/** Changesets would also list dependencies whose range stays. tooling/scripts/lib/versions.mjs lists the others. */
exports.getDependencyReleaseLine = async () => '';
