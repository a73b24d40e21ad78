// @module-tag variant

import { readmeTests } from '../../../tooling/vitest/storage-readme.js';

readmeTests(new URL('..', import.meta.url));
