// Makes the pictures of the guides to importing and reports. See support/pictures.mjs.
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { pathToFileURL } from 'node:url';
import { Cluster } from '../process/support/cluster.mjs';
import { launch, open, sees, signIn } from './support/browser.mjs';
import { fillClub, people } from './support/club.mjs';
import { picture } from './support/pictures.mjs';

const LIST = `Name,Email,Membership status
Anna Berg,anna@example.org,Active
Tom Okafor,tom@example.org,Active
Lea Marin,lea@example.org,Active
Dev Rao,dev@example.org,Lapsed
`;

test('pictures of a report and of a list', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const { team } = await fillClub(cluster);
  t.after(() => team.close());
  const site = cluster.webUrl();
  const file = (name) => path.join(cluster.directory, name);
  const page = await open(await launch(t), site, { width: 800, height: 620, scheme: 'light' });

  await signIn(page, site, team.keyFile(people.ada));
  await page.goto(`${site}/people/invite`);
  await sees(page, 'Names and email addresses');
  fs.writeFileSync(file('members.csv'), LIST);
  await (await page.$('input[type=file]')).uploadFile(file('members.csv'));
  await sees(page, 'Lapsed');
  const label = await page.$('main ::-p-text(Names and email addresses)');
  await picture([label, ...(await page.$$('.listed'))], 'import-list');

  await cluster.conclave(['report', '--period', 'month', '--out', file('report.html')]);
  await page.goto(pathToFileURL(file('report.html')).href);
  await sees(page, 'Keep two beehives');
  await picture(page, 'report');
});
