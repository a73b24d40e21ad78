import { expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { loadConfig } from '../src/index.js';

it("the application's messages for zod do not replace ours", async () => {
  onTestFinished(() => void z.config({ customError: undefined }));
  z.config({ customError: () => 'errors.invalid' });
  const load = async () => loadConfig({ node_id: 'a', peers: [5], raft: 7, admin_api: { tokens: [7] } });
  const { message } = await load().catch((error) => error);
  expect(message.match(/must be a group of keys/g)).toHaveLength(3);
});
