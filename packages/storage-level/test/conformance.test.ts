import { storeKit } from '../../../tooling/vitest/store-kit.ts';
import { levelSubject } from './support/subject.js';

storeKit(levelSubject('leveldb'), 'quick');
