/** The entries of a changelog. The default format adds a commit hash to each, and a line for every commit of every dependency. */

/** @param {{ summary: string }} changeset */
exports.getReleaseLine = async ({ summary }) =>
  summary.startsWith('- ') ? summary.trim() : `- ${summary.trim().replace(/\n(?=.)/g, '\n  ')}`;

/** `toldOnce` of tooling/scripts/lib/changelogs.mjs refers to the changelogs of other packages. */
exports.getDependencyReleaseLine = async () => '';
