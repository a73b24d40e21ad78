import { childScript, storeKit } from '../../../tooling/vitest/store-kit.ts';
import { sqliteSubject } from './support/subject.js';

const script = childScript(new URL('./child.ts', import.meta.url));

storeKit(sqliteSubject('node:sqlite', script, 'never'), 'slow');
storeKit(sqliteSubject('node:sqlite', script, 'always'), 'all');
