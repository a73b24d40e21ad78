import { hostAndPort } from '@raft/base/helpers';

export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

/** A wildcard in any spelling, such as `[::]`, `::0` or `0`. A machine that dials it reaches itself. */
export const isUndialable = (host: string): boolean => /^\[?[0:.]+\]?$|^\*$/.test(host);

export const serverUrl = (host: string, port: number, usesTls: boolean): string =>
  `${usesTls ? 'https' : 'http'}://${hostAndPort(host, port)}`;

/** The host of `HOST:PORT` or `[IPV6]:PORT`. */
export const hostIn = (place: string): string => place.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
