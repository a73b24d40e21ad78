export { default } from '../../tooling/vitest/shared-workers.ts';
