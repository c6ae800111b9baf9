// Reads objects whose keys are ids.

/** Returns the value for an id, or undefined. `values[id]` would find a built-in function for ids such as "constructor".
 * @template T @param {Record<string, T> | undefined} values @param {string} id */
export const own = (values, id) => (values && Object.hasOwn(values, id) ? values[id] : undefined);
