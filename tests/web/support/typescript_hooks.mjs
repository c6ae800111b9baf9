// A module hook for Node.js (page_module.mjs registers it) that compiles TypeScript with the esbuild of the pages.
import fs from 'node:fs';
import { createRequire } from 'node:module';

const esbuild = createRequire(new URL('../../../tools/conclave-web/pages/', import.meta.url))('esbuild');

// Follows `paths` in the tsconfig.json of the pages.
export const resolve = (specifier, context, nextResolve) =>
  nextResolve(specifier.replace(/^conclave-client\//, new URL('../../../tools/clients/typescript/src/', import.meta.url).href), context);

export function load(url, context, nextLoad) {
  const [, loader] = /\.(tsx?)$/.exec(url) ?? [];
  if (!loader) return nextLoad(url, context);
  const { code } = esbuild.transformSync(fs.readFileSync(new URL(url)), { loader, jsx: 'automatic', jsxImportSource: 'preact' });
  return { format: 'module', source: code, shortCircuit: true };
}
