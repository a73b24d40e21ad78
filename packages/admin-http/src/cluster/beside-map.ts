/**
 * Whether the application's state machines run beside the map. The application version and the size of the state are then
 * the map's, and must not be shown as theirs.
 */
export function hasMachinesBesideMap(names: readonly string[]): boolean {
  return names.some((name) => name !== 'stateMachine');
}
