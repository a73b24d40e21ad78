import { expect, it } from 'vitest';
import { StoreErrors } from '../../src/storage/errors.js';

it('a store that has run out of file descriptors does not blame the disk', () => {
  const errors = new StoreErrors({ store: 'LevelDB storage', place: '/data' });
  const cause = new Error('IO error: /data/000007.log: Too many open files');
  for (const { message } of [errors.failed(cause), errors.openFailed(new Error('not open', { cause }))]) {
    expect(message).toContain('ulimit -n');
    expect(message).not.toContain('disk');
  }
});
