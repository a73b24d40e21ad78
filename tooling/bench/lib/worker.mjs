export { serve } from '../../processes/serve.mjs';
