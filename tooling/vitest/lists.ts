/** `length` consecutive numbers. */
export const range = (length: number, from = 0): number[] => Array.from({ length }, (_, i) => from + i);

/** The results of `make` for the numbers from 0 to `length - 1`. */
export const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
