// Tests that today's programs go on with what a release has stored outside the nodes.
import test from 'node:test';
import { checkDeployment } from './support/deployment.mjs';
import { unpack } from './support/files.mjs';

test('the hosts and members of release 5', (t) => checkDeployment(t, unpack('deployment-5')));
