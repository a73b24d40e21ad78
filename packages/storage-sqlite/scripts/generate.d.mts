/** The text of src/generated/worker-script.ts. */
export function generate(): Promise<string>;
