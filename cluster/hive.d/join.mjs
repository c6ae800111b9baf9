// Lets the members of cluster/hive in: join.mjs list COUNT | join.mjs login HOMES INVITATIONS URLS CERTIFICATE
//
// `list` prints the CSV file for `conclave invite`. `login` makes a home in HOMES for each member in INVITATIONS, which is the JSON of that command.
// There it runs `conclave login` with the member's link, the gateways' URLS and their CERTIFICATE.
import fs from 'node:fs';
import path from 'node:path';
import { names } from './characters.mjs';
import { Crew } from './crew.mjs';

const [verb, ...args] = process.argv.slice(2);
if (verb === 'list') {
  console.log(['id,name,kind', ...names(Number(args[0])).map((name) => `${name},${name},model`)].join('\n'));
} else {
  const [homes, invitations, urls, certificate] = args;
  /** @type {{items: {id: string, link: string}[]}} */
  const { items } = JSON.parse(fs.readFileSync(invitations, 'utf8'));
  const links = new Map(items.map(({ id, link }) => [id, link]));
  for (const member of links.keys()) fs.mkdirSync(path.join(homes, member), { recursive: true, mode: 0o700 });
  await new Crew(homes).forEach([...links.keys()], ['login', '-', '--name', 'hive', '--endpoint', urls, '--ca', certificate], (member) => `${links.get(member)}\n`);
}
