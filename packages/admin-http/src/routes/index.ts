import type { Route } from '../route.js';
import { clusterRoutes } from './cluster.js';
import { healthRoutes } from './health.js';
import { inspectionRoutes } from './inspection.js';
import { memberRoutes } from './members.js';
import { stateRoutes } from './state.js';

/** Everything that the API can do. */
export const routes: readonly Route[] = [
  ...healthRoutes,
  ...inspectionRoutes,
  ...clusterRoutes,
  ...memberRoutes,
  ...stateRoutes,
];
