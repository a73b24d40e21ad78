/** The points at which a crash can be injected. */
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
