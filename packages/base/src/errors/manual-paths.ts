/**
 * Updates the manual's paths in the text of a rejection. That text is the result of a logged command, which members
 * cache and compare, so it keeps the paths that the pages had when it was released.
 */
export function withCurrentPaths(problem: string): string {
  return problem
    .replace(/docs\/limits\.md(#the-quota)?$/, (_, anchor = '') => `docs/reference/limits.md${anchor}`)
    .replace(/docs\/permissions\.md$/, 'docs/guides/permissions.md');
}
