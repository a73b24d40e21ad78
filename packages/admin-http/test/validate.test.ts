import { expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { validated } from '../src/http/validate.js';

it("the application's messages for zod do not replace ours", () => {
  onTestFinished(() => void z.config({ customError: undefined }));
  z.config({ customError: () => 'errors.invalid' });
  expect(() => validated(z.object({ id: z.string() }), { id: 1 }, 'body')).toThrow(
    'id: Invalid input: expected string',
  );
});
