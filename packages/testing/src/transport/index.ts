export type { TestRunner } from '../storage/runner.js';
export { type CertificateTools, makeCertificates, type TestCertificates } from './certificates.js';
export { transportConformance } from './conformance.js';
export type { TransportCapabilities, TransportConformance, TransportFixture, TransportSettings } from './fixture.js';
