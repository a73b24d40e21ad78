/** The entries of a changelog. The default format adds a commit hash to each, and a line for every commit of every dependency. */

/** @param {{ summary: string }} changeset */
exports.getReleaseLine = async ({ summary }) =>
  summary.startsWith('- ') ? summary.trim() : `- ${summary.trim().replace(/\n(?=.)/g, '\n  ')}`;

/** @param {unknown} _changesets @param {{ name: string, newVersion: string }[]} updated */
exports.getDependencyReleaseLine = async (_changesets, updated) =>
  updated.length === 0
    ? ''
    : `- Updated dependencies: ${updated.map(({ name, newVersion }) => `\`${name}@${newVersion}\``).join(', ')}.`;
