import { type ChannelOptions, experimental } from '@grpc/grpc-js';

/** No host can have this name: the library takes the `host` of `host:port` for a scheme when it knows one. */
const scheme = 'raft+dns';
const signalOption = 'raft.signal';

/** Target and options of a channel that has no socket any more, connected or not, once `signal` has aborted. */
export function abortableTarget(remote: string, signal: AbortSignal): readonly [string, ChannelOptions] {
  return [`${scheme}:${remote}`, { [signalOption]: signal }];
}

/**
 * Finds hosts as the library does, and puts the signal into their addresses, which it gives to `net.connect` as they are.
 * Closing a channel is not enough: what is being connected then goes on, what is connected waits for the other side to
 * close it as well, and what has failed is tried once more.
 *
 * The `experimental` API may change in any release, so package.json pins the library. test/hanging-up.test.ts covers this class.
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
    /** Node connects a socket all the same whose signal has aborted before: whoever asks for it then gets the error. */
    get signal(): AbortSignal {
      signal.throwIfAborted();
      return signal;
    },
  };
}

experimental.registerResolver(scheme, AbortableResolver);
