import { vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { quickStartTest } from '../../../tooling/vitest/readme.js';

const [port] = await freePorts(1);
vi.stubEnv('PORT', String(port));

quickStartTest(new URL('..', import.meta.url), () => import('./quick-start.js'), [1, 'true']);
