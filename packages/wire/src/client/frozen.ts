/** What the packages of 0.3.0 import when they run beside this version. Today's packages use `adminOperations`. */
import { type AdminOperation, adminOperations, type OperationName } from './admin-operations.js';

/** @deprecated Use `OperationName`. */
export type ServiceCallName = OperationName;

type ServiceCall = Pick<AdminOperation, 'route' | 'options'> & { readonly arity?: number };

/** @deprecated Use `adminOperations`. */
export const serviceCalls = Object.fromEntries(
  Object.entries(adminOperations).map(([name, row]): [string, ServiceCall] => [
    name,
    { ...row, arity: row.args?.length ?? 0 },
  ]),
) as Readonly<Record<ServiceCallName, ServiceCall>>;
