import { STATUS_CODES } from 'node:http';
import { ApiException, Observable, type ObservableMiddleware, PatchStrategy } from '@kubernetes/client-node';

/** Sends one request that `signal` cancels. A rejection becomes an error with the server's message. */
export async function request<T>(
  signal: AbortSignal,
  send: (options: { middleware: ObservableMiddleware[] }) => Promise<T>,
): Promise<T> {
  const middleware: ObservableMiddleware = {
    pre: (context) => {
      context.setSignal(signal);
      if (context.getHttpMethod() === 'PATCH') context.setHeaderParam('Content-Type', PatchStrategy.MergePatch);
      return new Observable(Promise.resolve(context));
    },
    post: (context) => new Observable(Promise.resolve(context)),
  };
  try {
    return await send({ middleware: [middleware] });
  } catch (error) {
    // node-fetch quotes the header.
    if (/is not a legal HTTP header value/.test(String(error))) {
      throw new Error(
        'the token has a character that an HTTP header cannot carry, such as a line break; copy it again',
      );
    }
    throw error instanceof ApiException ? Object.assign(new Error(reasonOf(error)), { code: error.code }) : error;
  }
}

/** The server's message in one line. The library's own message also includes the headers. */
function reasonOf({ code, body }: ApiException<unknown>): string {
  const status = `${code} ${STATUS_CODES[code] ?? ''}`.trimEnd();
  try {
    const { message } = JSON.parse(String(body)) as { readonly message?: unknown };
    return typeof message === 'string' ? `${status}: ${message}` : status;
  } catch {
    return status;
  }
}
