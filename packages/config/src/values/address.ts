export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

export const isLoopback = (host: string): boolean => /^(?:localhost|::1|127\.[\d.]+)$/i.test(host);
