/**
 * The text of a rejection is the result of a logged command. Members store it in their sessions and compare it, so it keeps
 * the paths that the manual's pages had when it was released. This gives a message the paths of today.
 */
export function withCurrentPaths(problem: string): string {
  return problem
    .replace(/docs\/limits\.md(#the-quota)?$/, (_, anchor = '') => `docs/reference/limits.md${anchor}`)
    .replace(/docs\/permissions\.md$/, 'docs/guides/permissions.md');
}
