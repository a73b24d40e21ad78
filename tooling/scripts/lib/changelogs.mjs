/** @typedef {{ name: string, type: 'major' | 'minor' | 'patch' | 'none' }} Release */
/** @typedef {{ id: string, summary: string, releases: Release[] }} Changeset */

/**
 * The changesets as the changelogs tell them. Changesets would repeat each summary for every package that it names. Here only
 * the first one gets it, and any other package that is released gets one line that refers to the changelogs concerned.
 * @param {{ changesets: Changeset[], releases: Release[] }} plan
 * @returns {Changeset[]}
 */
export function toldOnce({ changesets, releases }) {
  const references = releases.flatMap(({ name }) => {
    const owners = changesets
      .filter((changeset) => changeset.releases.some((release) => release.name === name))
      .map((changeset) => changeset.releases[0]?.name);
    const others = [...new Set(owners)].filter((owner) => owner !== name).sort();
    if (others.length === 0 && owners.length > 0) return [];
    const summary =
      others.length === 0
        ? 'Works with the new versions of the packages that it depends on.'
        : `See also the changelog of ${others.map((owner) => `\`${owner}\``).join(', ')}.`;
    return { id: `reference-of-${name}`, summary, releases: [{ name, type: /** @type {const} */ ('patch') }] };
  });
  return [
    ...changesets.map((changeset) => ({ ...changeset, releases: changeset.releases.slice(0, 1) })),
    ...references,
  ];
}
