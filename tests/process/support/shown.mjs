// `assertShown` for tests in shell: node shown.mjs PAGE NAME < OUTPUT
import fs from 'node:fs';
import { assertShown } from './manual.mjs';

const [page, name] = process.argv.slice(2);
assertShown(page, name, fs.readFileSync(0, 'utf8'));
