import { type Fields, isObject, maxKeyBytes, type Problem, unknownFieldProblem } from '../checks/fields.js';
import type { AccessChange } from './types.js';

const maxChanges = 1_000;
const maxHashLength = 512;

type Check = (value: unknown, change: Fields) => Problem;

const matching =
  (pattern: RegExp, problem: string): Check =>
  (value) =>
    typeof value === 'string' && pattern.test(value) ? undefined : problem;

const name = (what: string): Check =>
  matching(/^[^\p{Cc}\p{Surrogate}]{1,256}$/u, `the name of a ${what} must have 1 to 256 printable characters`);

const bound: Check = (value) =>
  typeof value === 'string' && value.length <= maxKeyBytes + 1 && !/[\u0100-\uffff]/.test(value)
    ? undefined
    : `the bounds of a permission must be strings of at most ${maxKeyBytes} bytes`;

const checks = {
  user: name('user'),
  role: name('role'),
  passwordHash: (value, { op }) =>
    value === null ||
    (value === undefined && op === 'addUser') ||
    (typeof value === 'string' && value.length <= maxHashLength)
      ? undefined
      : `passwordHash must be null or a string of at most ${maxHashLength} characters`,
  hash: matching(/^[\da-f]{64}$/, 'hash must be a SHA-256 in hexadecimal'),
  id: matching(/^[\da-f]{8}$/, 'the id of a token has 8 hexadecimal digits'),
  start: bound,
  end: (value, change) => {
    if (value === null) return undefined;
    return bound(value, change) ?? (String(value) > String(change.start) ? undefined : 'the range of keys is empty');
  },
  access: matching(/^(read|write|readwrite)$/, 'access must be read, write or readwrite'),
} satisfies Readonly<Record<string, Check>>;

const fieldsOf: Readonly<Record<AccessChange['op'], readonly (keyof typeof checks)[]>> = {
  addUser: ['user', 'passwordHash'],
  removeUser: ['user'],
  setPassword: ['user', 'passwordHash'],
  grantRole: ['user', 'role'],
  revokeRole: ['user', 'role'],
  addToken: ['user', 'hash'],
  removeToken: ['user', 'id'],
  addRole: ['role'],
  removeRole: ['role'],
  permit: ['role', 'start', 'end', 'access'],
  forbid: ['role', 'start', 'end'],
  enable: [],
  disable: [],
};

export function accessChangesProblem(changes: unknown): Problem {
  if (!Array.isArray(changes) || changes.length > maxChanges) {
    return `changes must be an array of at most ${maxChanges} items`;
  }
  return Array.from(changes, changeProblem).find((problem) => problem !== undefined);
}

function changeProblem(change: unknown): Problem {
  if (!isObject(change) || typeof change.op !== 'string' || !Object.hasOwn(fieldsOf, change.op)) {
    return `the op of a change must be one of ${Object.keys(fieldsOf).join(', ')}`;
  }
  const fields = fieldsOf[change.op as AccessChange['op']];
  let problem = unknownFieldProblem(change.op, change, ['op', ...fields]);
  for (const field of fields) problem ??= checks[field](change[field], change);
  return problem;
}

export function principalProblem(principal: unknown): Problem {
  const { user, login = 0, token = '' } = isObject(principal) ? principal : ({} as Fields);
  const isValid =
    (user === null || typeof user === 'string') && Number.isSafeInteger(login) && typeof token === 'string';
  return isValid ? undefined : 'the type as is reserved for servers';
}
