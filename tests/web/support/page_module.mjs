// Lets tests import the TypeScript modules of the pages and of the client package. Node.js knows neither JSX nor their `paths`.
import { registerHooks } from 'node:module';
import { load, resolve } from './typescript_hooks.mjs';

registerHooks({ load, resolve });

// Imports a module of the pages: await pageModule('lib/sign.ts').
export const pageModule = (name) => import(`../../../tools/conclave-web/pages/${name}`);

// Imports a module of the client package, as the pages do: await clientModule('letters.ts').
export const clientModule = (name) => import(`conclave-client/${name}`);
