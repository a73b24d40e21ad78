/**
 * Libraries that the bundles contain, so that users do not install them. Each is much larger than the part that we use,
 * or brings many small packages, and none of their objects reaches users. They are `devDependencies`.
 */
const embedded = ['cockatiel', 'cron-parser', 'hono', 'pino-pretty', 'zod'];

/** @param {string} specifier */
export const isEmbeddedLibrary = (specifier) => embedded.includes(specifier.split('/')[0] ?? '');
