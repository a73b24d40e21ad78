/** Where a plan has met a value: under `key` of `parent`. The `key` of a root is its name. */
export class Place {
  constructor(
    /** Only its identity counts. */
    readonly plan: object,
    readonly parent: Place | undefined,
    readonly key: unknown,
  ) {}

  get path(): unknown[] {
    return [...(this.parent?.path ?? []), this.key];
  }
}
