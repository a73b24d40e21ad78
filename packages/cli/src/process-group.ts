import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** Whether a process of this POSIX process group still runs. */
export function isGroupAlive(group: number): boolean {
  try {
    process.kill(-group, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
  // A signal also finds zombies, which stay forever in a container without an init process.
  return !existsSync('/proc/self/stat') || readdirSync('/proc').some((pid) => /^\d+$/.test(pid) && runsIn(group, pid));
}

function runsIn(group: number, pid: string): boolean {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    const [state, _parent, ownGroup] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return state !== 'Z' && Number(ownGroup) === group;
  } catch {
    // The process has ended meanwhile.
    return false;
  }
}
