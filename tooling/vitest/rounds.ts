/** In `npm run test:all` and in CI. `npm test` takes a sample of what is repeated. */
export const hasAllRounds = process.env.RAFT_TESTS !== 'quick' || process.env.RAFT_ALL_ROUNDS === '1';

/** How often or how long a randomized test runs: a third of `full` in `npm test`. */
export const rounds = (full: number): number => (hasAllRounds ? full : Math.ceil(full / 3));
