/** What the packages of release 0.3.0 import, when they run beside this version. */
import { adminOperations, type OperationName } from './admin-operations.js';

/** @deprecated Use `OperationName`. */
export type ServiceCallName = OperationName;

/** @deprecated Use `adminOperations`. */
export const serviceCalls = Object.fromEntries(
  Object.entries(adminOperations).map(([name, row]) => [name, { ...row, arity: row.args?.length ?? 0 }]),
);
