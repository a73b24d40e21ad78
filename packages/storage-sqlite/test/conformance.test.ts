import { storeKit } from '../../../tooling/vitest/store-kit.ts';
import { sqliteSubject } from './support/subject.js';

storeKit(sqliteSubject('node:sqlite'), 'quick');
