/** A preload that repeats the first stop signal shortly after it is handled, so that the kernel cannot merge the two. */
const { emit } = process;
let isRepeated = false;

process.emit = function (name, ...rest) {
  if (!isRepeated && (name === 'SIGINT' || name === 'SIGTERM')) {
    isRepeated = true;
    setTimeout(() => {
      process.kill(process.pid, name);
      process.stdout.write('repeated\n');
    }, 100);
  }
  return emit.call(this, name, ...rest);
};
