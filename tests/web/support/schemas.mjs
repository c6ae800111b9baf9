// Checks answers of the gateway against its OpenAPI description.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

// The folder with the npm packages for this, which tools/dev/node-packages installs.
export const packages = fileURLToPath(new URL('../openapi', import.meta.url));

// Calls `visit` with each object in a JSON value, and its path.
export function walk(value, visit, where = '') {
  if (value === null || typeof value !== 'object') return;
  if (!Array.isArray(value)) visit(value, where);
  for (const [key, inner] of Object.entries(value)) walk(inner, visit, `${where}/${key}`);
}

// Returns functions that check a value against the schema of a route, or against a named schema. The description allows fields
// that later releases add, but these checks do not.
export function checker(description) {
  walk(description, (schema) => {
    if (schema.type === 'object' && schema.properties) schema.additionalProperties = false;
  });
  const Ajv = createRequire(path.join(packages, 'package.json'))('ajv/dist/2020.js');
  const ajv = new Ajv({ strict: false, allErrors: true });
  ajv.addSchema(description, 'api');
  const patterns = Object.keys(description.paths).sort((a, b) => a.split('{').length - b.split('{').length)
    .map((route) => [route, new RegExp(`^${route.replaceAll(/\{\w+\}/g, '[^/]+')}$`)]);
  const fits = (pointer, what, value) => {
    const validate = ajv.getSchema(encodeURI(`api#${pointer}`));
    assert(validate(value), `${what}: ${JSON.stringify(validate.errors?.slice(0, 5))}\n${JSON.stringify(value).slice(0, 1500)}`);
  };
  return {
    named: (name, value) => fits(`/components/schemas/${name}`, name, value),
    answer: (address, body) => {
      const [route] = patterns.find(([, pattern]) => pattern.test(`/${address.split('?')[0]}`));
      fits(`/paths/${route.replaceAll('~', '~0').replaceAll('/', '~1')}/get/responses/200/content/application~1json/schema`, address, body);
      return route;
    },
  };
}
