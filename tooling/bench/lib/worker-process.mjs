export { Worker as WorkerProcess } from '../../processes/worker.mjs';
