import { childScript, storeKit } from '../../../tooling/vitest/store-kit.ts';
import { lmdbSubject } from './support/subject.js';

const script = childScript(new URL('./child.ts', import.meta.url));

storeKit(lmdbSubject(script), 'all');
