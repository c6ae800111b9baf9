// Tests that today's pages go on with what the pages of each release have stored in a browser.
import test from 'node:test';
import { checkOwn, checkShared } from './support/browser.mjs';
import { StoredCluster } from './support/reopen.mjs';

for (const release of [5, 6, 7]) {
  test(`the browsers of release ${release}`, async (t) => {
    const cluster = new StoredCluster(t, `browser-${release}`);
    await cluster.upgradeFrom(cluster.made.version);
    cluster.web = true;
    await cluster.local('up');
    await t.test('a key, a receipt, a draft and a link', (own) => checkOwn(own, cluster));
    if (release === 5) return; // its pages knew only one member
    await t.test('two members, their languages and the anchor', (two) => checkShared(two, cluster));
  });
}
