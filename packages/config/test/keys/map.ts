import { shownBy } from './observation.js';

const applied = shownBy(['config/test/map.test.ts', 'are applied at the start and at each reload']);

export const map = { quota: applied };
export const mapHistory = { max_changes: applied, max_bytes: applied, max_age: applied };
