import { childScript, storeKit } from '../../../tooling/vitest/store-kit.ts';
import { sqliteSubject } from './support/subject.js';

const script = childScript(new URL('./child.ts', import.meta.url));

storeKit(sqliteSubject('better-sqlite3', script), 'all');
storeKit(sqliteSubject('better-sqlite3', script, 'always'), 'all');
storeKit(sqliteSubject('sqlite3', script), 'all');
