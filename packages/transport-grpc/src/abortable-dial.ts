import { type ChannelOptions, experimental } from '@grpc/grpc-js';

/** Not a valid host name, because grpc-js treats the `host` of `host:port` as a scheme if one has that name. */
const scheme = 'raft+dns';
const signalOption = 'raft.signal';

/** The target and options of a channel whose sockets, connected or not, are destroyed when `signal` aborts. */
export function abortableTarget(remote: string, signal: AbortSignal): readonly [string, ChannelOptions] {
  return [`${scheme}:${remote}`, { [signalOption]: signal }];
}

/**
 * Resolves hosts as grpc-js does, and adds the signal to the addresses, which grpc-js passes unchanged to
 * `net.connect`. Closing a channel is not enough: a pending connect continues, an open socket waits for the peer to
 * close, and a failed connect is retried.
 *
 * The `experimental` API may change in any release, so package.json pins the library. test/hanging-up.test.ts covers
 * this class.
 */
class AbortableResolver implements experimental.Resolver {
  private readonly resolver: experimental.Resolver;

  constructor(target: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    const signal: AbortSignal = options[signalOption];
    const withSignal = ({ addresses }: experimental.Endpoint): experimental.Endpoint => ({
      addresses: addresses.map((address) => abortable(address, signal)),
    });
    const onResult: experimental.ResolverListener = (endpoints, ...rest) =>
      listener(endpoints.ok ? { ...endpoints, value: endpoints.value.map(withSignal) } : endpoints, ...rest);
    this.resolver = experimental.createResolver({ ...target, scheme: 'dns' }, onResult, options);
  }

  static getDefaultAuthority({ path }: experimental.GrpcUri): string {
    return path;
  }

  updateResolution(): void {
    this.resolver.updateResolution();
  }

  destroy(): void {
    this.resolver.destroy();
  }
}

function abortable(address: experimental.SubchannelAddress, signal: AbortSignal) {
  return {
    ...address,
    /** Node still connects a socket whose signal has already aborted, so the getter throws in that case. */
    get signal(): AbortSignal {
      signal.throwIfAborted();
      return signal;
    },
  };
}

experimental.registerResolver(scheme, AbortableResolver);
