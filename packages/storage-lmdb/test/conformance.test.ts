import { storeKit } from '../../../tooling/vitest/store-kit.ts';
import { lmdbSubject } from './support/subject.js';

storeKit(lmdbSubject(), 'quick');
