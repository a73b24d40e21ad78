export { freePorts } from '../processes/ports.mjs';
