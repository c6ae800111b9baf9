// Every title and name that the four offered templates show has a message in each language.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { decode } from '../chaos/lib/rpc.mjs';

const read = (file) => JSON.parse(fs.readFileSync(new URL(`../../${file}`, import.meta.url)));
const templates = read('tools/conclave-web/pages/lib/templates.json');

function messageOf(name, title = name) {
  const key = title.toLowerCase().replaceAll(/:? /g, '-');
  return key === name ? `builtin.name.${name.replace('expert:', '')}` : `builtin.title.${key}`;
}

for (const template of ['team', 'club', 'association', 'project']) {
  test(`${template} is translated`, () => {
    const {
      title,
      groups,
      policies,
      tracks,
      meetings = {},
    } = decode(Buffer.from(templates[template], 'base64url'));
    const names = Object.values(tracks).flatMap(({ categories = [], steps }) => [
      ...categories,
      ...steps.map(({ name }) => name),
    ]);
    const parts = [groups, policies, tracks, meetings].flatMap(Object.entries);
    const ids = [
      messageOf('', title),
      ...names.map((name) => messageOf(name)),
      ...parts.map(([name, part]) => messageOf(name, part.title)),
    ];
    for (const language of ['en', 'de', 'pt', 'ar']) {
      const messages = read(`src/client/words/${language}.json`);
      assert.deepEqual(
        ids.filter((id) => !messages[id]),
        [],
      );
    }
  });
}
