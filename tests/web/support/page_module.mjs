// Lets tests import the TypeScript modules of the pages and of the client package, which Node.js 18 and 20 cannot run as they are.
import { register } from 'node:module';

register('./typescript_hooks.mjs', import.meta.url);

// Imports a module of the pages: await pageModule('lib/sign.ts').
export const pageModule = (name) => import(`../../../tools/conclave-web/pages/${name}`);

// Imports a module of the client package, as the pages do: await clientModule('letters.ts').
export const clientModule = (name) => import(`conclave-client/${name}`);
