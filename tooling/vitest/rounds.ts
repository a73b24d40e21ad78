const byDefault = process.env.RAFT_TESTS === 'quick' ? '0' : '1';

/** In `npm run test:all`. `npm test` and CI take a sample of what is repeated. */
export const hasAllRounds = (process.env.RAFT_ALL_ROUNDS ?? byDefault) === '1';

/** How often or how long a randomized test runs: a third of `full` in a sample. */
export const rounds = (full: number): number => (hasAllRounds ? full : Math.ceil(full / 3));
