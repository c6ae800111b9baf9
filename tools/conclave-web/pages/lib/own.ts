// Reads objects whose keys are ids.

/**
 * Returns the value for an id, or undefined. `values[id]` would find a built-in function for ids
 * such as "constructor".
 */
export const own = <T>(values: Record<string, T> | undefined, id: string) =>
  values && Object.hasOwn(values, id) ? values[id] : undefined;
