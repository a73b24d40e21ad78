/** Where a crash can be made to strike. */
export const crashPoints = [
  'beforeWrite',
  'afterWrite',
  'beforeSync',
  'afterSync',
  'read',
  'beforeSend',
  'afterSend',
  'beforeApply',
  'afterApply',
] as const;

export type CrashPoint = (typeof crashPoints)[number];
