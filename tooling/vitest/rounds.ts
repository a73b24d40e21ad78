/** How often a randomized test repeats: a third as often in `npm test` as in `npm run test:all` and in CI. */
export function rounds(full: number): number {
  const isQuick = process.env.RAFT_TESTS === 'quick' && process.env.RAFT_ALL_ROUNDS !== '1';
  return isQuick ? Math.ceil(full / 3) : full;
}
