/** An unprivileged user: PostgreSQL refuses to run as root. */
export const nobody = 65_534;

/**
 * The command prefix that drops a server's privileges and kills it when its parent exits.
 * @param {{ drop: boolean, outlives: boolean }} options
 */
export function privileges({ drop, outlives }) {
  const end = outlives ? [] : ['--pdeathsig=KILL'];
  if (!drop) return end.length === 0 ? [] : ['setpriv', ...end, '--'];
  // Keep root's right to traverse directories, because the workspace may be below a private one.
  const path = ['--securebits=+no_setuid_fixup', '--inh-caps=+dac_override', '--ambient-caps=+dac_override'];
  return ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups', ...path, ...end, '--'];
}
