// Tests that today's programs go on with what a release has stored outside the nodes.
import test from 'node:test';
import { checkDeployment } from './support/deployment.mjs';
import { unpack } from './support/files.mjs';
import { checkServices } from './support/services.mjs';

for (const version of [5, 6, 7]) {
  test(`the hosts and members of release ${version}`, (t) =>
    checkDeployment(t, unpack(`deployment-${version}`), version));
}

for (const version of [6, 7]) {
  test(`the services of release ${version}`, (t) =>
    checkServices(t, unpack(`services-${version}`), version));
}
