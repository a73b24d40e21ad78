import { constants, existsSync } from 'node:fs';
import { access, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import type { ConfiguredStorage } from '@raft/config';
import { otherOwnerAdvice } from '@raft/core/storage';

/** Rejects unless an embedded store can be created, or written, where its configuration puts it. */
export async function checkStoragePlace({ path }: ConfiguredStorage): Promise<void> {
  if (path === undefined) return;
  const check = existsSync(path) ? access(path, constants.W_OK) : checkWritable(dirname(path), { mayCreate: true });
  await check.catch((error: Error) => {
    const advice = otherOwnerAdvice(path);
    throw advice === undefined ? error : new Error(`${error.message}. ${advice}`, { cause: error });
  });
}

/** Rejects unless files can be written in `folder`. With `mayCreate`, it is enough that the folder can be created. */
export async function checkWritable(folder: string, { mayCreate = false } = {}): Promise<void> {
  let nearest = resolve(folder);
  while (mayCreate && !existsSync(nearest) && dirname(nearest) !== nearest) nearest = dirname(nearest);
  if (!(await stat(nearest)).isDirectory()) throw invalidArgument(`${nearest} is not a directory`);
  await access(nearest, constants.W_OK);
}
