import { usualDriver } from '../../../tooling/vitest/sqlite.ts';
import { storeKit } from '../../../tooling/vitest/store-kit.ts';
import { sqliteSubject } from './support/subject.js';

storeKit(sqliteSubject(usualDriver), 'quick');
