import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

/**
 * Packages of the workspace resolve to their sources, so that no test ever runs against a stale build. The rest is what Node
 * itself would take: builds that are meant for bundlers do not all load there.
 */
const conditions = ['@raft/source', 'node', 'development|production'];

const isQuick = process.env.RAFT_TESTS === 'quick';
/** `RAFT_VARIANTS=1 npm test` runs them too. */
export const omitsVariants = isQuick && process.env.RAFT_VARIANTS !== '1';

const inThisFolder = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

const quickFlags = [
  // In short tests, inlining costs the optimizing compiler more time than it saves.
  '--no-turbo-inlining',
  // Tests pass wrong options, let the listeners of jobs fail, and use the fake timers of `node:test`.
  ...['RaftOptionWarning', 'RaftQueueWarning', 'ExperimentalWarning'].map((name) => `--disable-warning=${name}`),
];

/** What every package's tests share. */
export default defineConfig({
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  // Node runs `using` declarations itself.
  oxc: { target: 'esnext' },
  test: {
    include: ['test/**/*.test.ts', 'src/**/*.test.ts'],
    // `npm test` leaves out the slow files and the variants: see docs/internals/testing.md.
    exclude: isQuick ? ['**/*.slow.test.ts'] : [],
    tags: [{ name: 'variant', description: 'A further seed or case of a topic, or one that takes long.' }],
    ...(omitsVariants && { tagsFilter: ['!variant'] }),
    ...(isQuick && { reporters: [inThisFolder('short-reporter.ts')] }),
    environment: 'node',
    pool: 'forks',
    // Many tests make a node without a logger fail.
    execArgv: ['--disable-warning=RaftNodeFailedWarning', ...(isQuick ? quickFlags : [])],
    // Node loads this large file as it is, which is much faster than compiling it for the tests.
    server: { deps: { external: [/\/wire\/generated\/raft\.js$/] } },
    env: {
      // Tests trust only their own certificates. Loading a system's bundle triples the time that Node takes to start.
      NODE_EXTRA_CA_CERTS: '',
      // The slow tests start thousands of processes, and each would compile the same packages.
      NODE_COMPILE_CACHE: inThisFolder('../../.cache/compiled'),
    },
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // The default of one second is too short for a busy machine.
    expect: { poll: { timeout: 30_000 } },
    // More than the cores of a small machine, because many tests wait for other processes and for timers.
    maxWorkers: 4,
    restoreMocks: true,
    setupFiles: [inThisFolder('before-each-file.ts'), inThisFolder('after-each-file.ts')],
  },
});
