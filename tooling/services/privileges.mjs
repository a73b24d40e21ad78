/** An unprivileged user: PostgreSQL refuses to run as root. */
export const nobody = 65_534;

/**
 * The command prefix that drops a server's privileges and kills it when its parent exits.
 * @param {boolean} drop
 */
export function privileges(drop) {
  const end = ['--pdeathsig=KILL', '--'];
  if (!drop) return ['setpriv', ...end];
  // Keep root's right to traverse directories, because the workspace may be below a private one.
  const path = ['--securebits=+no_setuid_fixup', '--inh-caps=+dac_override', '--ambient-caps=+dac_override'];
  return ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups', ...path, ...end];
}
