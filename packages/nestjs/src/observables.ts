/** The work of an Observable happens when it is subscribed to, so a method that returns one has not finished yet. */
import { from, isObservable, lastValueFrom, toArray } from 'rxjs';

/** Awaits a method's result. Of an Observable, that is its last value, as in Nest's routes. */
export async function lastOf(returned: unknown): Promise<unknown> {
  const result = await returned;
  return isObservable(result) ? lastValueFrom(result, { defaultValue: undefined }) : result;
}

/** Awaits a method's result. An Observable runs to its end, and the caller gets one that repeats its values. */
export async function completed(returned: unknown): Promise<unknown> {
  const result = await returned;
  return isObservable(result) ? from(await lastValueFrom(result.pipe(toArray()))) : result;
}
