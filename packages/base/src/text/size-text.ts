const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** A size for people, to one decimal place: `1.5 MiB`. */
export function sizeText(bytes: number): string {
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${units[power]}`;
}
