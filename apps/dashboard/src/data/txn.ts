import { post } from '../api.js';

/** A string is the JSON of a step. */
export type Step = object | string;

export interface Txn {
  readonly if?: readonly object[];
  readonly then: readonly Step[];
}

export interface TxnResult<R> {
  readonly ok: boolean;
  readonly results: readonly R[];
}

/** A step with a value. The text is not parsed here, which would round large numbers before the node could reject them. */
export const withValue = (fields: object, json: string): Step =>
  `${JSON.stringify(fields).slice(0, -1)},"value":${json}}`;

/** With `session`, the cluster applies it at most once. */
export async function transact<R>({ if: conditions = [], then }: Txn, session?: string): Promise<TxnResult<R>> {
  const steps = then.map((step) => (typeof step === 'string' ? step : JSON.stringify(step)));
  const command = `{"type":"txn","if":${JSON.stringify(conditions)},"then":[${steps.join()}]}`;
  const once = session === undefined ? '' : `,"session":${JSON.stringify(session)},"sequence":1`;
  return (await post<{ value: TxnResult<R> }>('apply', `{"command":${command}${once}}`)).value;
}
