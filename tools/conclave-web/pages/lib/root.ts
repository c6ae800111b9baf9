// The path prefix of the gateway's URLs. Pages write their addresses without it: the router and the
// API add it.

/** Such as "/vote", or "" if there is none. The gateway writes it into the document. */
export const ROOT = globalThis.document?.documentElement?.dataset.root?.slice(0, -1) ?? '';

/** Returns the whole URL for an address such as "/polls/lunch", for use outside these pages. */
export const urlOf = (address: string) => `${location.origin}${ROOT}${address}`;

/**
 * Returns the name under which something is stored in the browser. Clusters below different paths
 * of one host must not share keys and drafts.
 */
export const storedName = (name: string) => (ROOT ? `${ROOT} ${name}` : name);
