interface TickCallback {
  _tickCallback?: () => void;
}

/**
 * Node's undocumented function that runs all pending microtasks and `nextTick` callbacks and reports unhandled
 * rejections. It takes about 50 ns when there are none. Where it is missing, an event-loop iteration does the same more
 * slowly.
 */
const runTicks = (process as TickCallback)._tickCallback;

function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/**
 * Runs a generator of steps and drains all microtasks between them, so that the steps alone determine the order. `slow`
 * uses one event-loop iteration per step, for comparison; the order is the same.
 */
export function runSteps<T>(steps: Generator<void, T>, slow = runTicks === undefined): Promise<T> {
  return slow ? runSlowly(steps) : runAtOnce(steps, runTicks!.bind(process));
}

function runAtOnce<T>(steps: Generator<void, T>, drain: () => void): Promise<T> {
  return new Promise((resolve, reject) => {
    // Not within a microtask: the queue of microtasks does not run inside itself.
    setImmediate(() => {
      try {
        for (;;) {
          const { done, value } = steps.next();
          drain();
          if (done === true) {
            resolve(value);
            return;
          }
        }
      } catch (error) {
        reject(error);
      }
    });
  });
}

async function runSlowly<T>(steps: Generator<void, T>): Promise<T> {
  for (;;) {
    const { done, value } = steps.next();
    await turn();
    if (done === true) return value;
  }
}
