// Lets tests import the TypeScript modules of the pages, which Node.js 18 and 20 cannot run as they are.
import { register } from 'node:module';

register('./typescript_hooks.mjs', import.meta.url);

// Imports a module of the pages: await pageModule('lib/sign.ts').
export const pageModule = (name) => import(`../../../tools/conclave-web/pages/${name}`);
