/*
 * Preloaded into a process, makes fsync and fdatasync slow, stuck or failing.
 *
 * SLOW_DISK_CONTROL names a file of two 32-bit integers, which may change at any time:
 *   the microseconds that are added to each sync; while it is negative, no sync returns
 *   the errno with which each sync fails, or 0
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static const volatile struct { int32_t delay_micros, error; } *control;
static int (*real_fsync)(int), (*real_fdatasync)(int);

__attribute__((constructor)) static void start(void) {
  real_fsync = dlsym(RTLD_NEXT, "fsync");
  real_fdatasync = dlsym(RTLD_NEXT, "fdatasync");
  const char *path = getenv("SLOW_DISK_CONTROL");
  int file = open(path ? path : "", O_RDONLY);
  control = mmap(NULL, sizeof *control, PROT_READ, MAP_SHARED, file, 0);
  if (control == MAP_FAILED) {
    fputs("slow-disk: SLOW_DISK_CONTROL must name a readable file\n", stderr);
    _exit(1);
  }
  close(file);
}

static void sleep_micros(int32_t micros) {
  struct timespec left = {micros / 1000000, micros % 1000000 * 1000L};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {}
}

static int slowly(int (*sync)(int), int file) {
  while (control->delay_micros < 0) sleep_micros(1000);
  int32_t delay = control->delay_micros, error = control->error;
  if (delay > 0) sleep_micros(delay);
  if (error == 0) return sync(file);
  errno = error;
  return -1;
}

int fsync(int file) { return slowly(real_fsync, file); }
int fdatasync(int file) { return slowly(real_fdatasync, file); }
