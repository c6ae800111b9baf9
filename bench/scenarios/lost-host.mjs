// How much longer each client takes when one of three hosts under one name is lost.
//
// Founds three hosts in network namespaces, with TLS and reads for members only. In each round the
// clients start and work, the leader's host is lost, and all work again at once. Prints the extra
// seconds for each client and fault, with the lost host as the first, second and third address.
// Needs iptables, and root or user namespaces.
//
//   --positions N,...  of the lost host's address (default 1,2,3)
//   --limit S          seconds after which a client counts as stuck (default 30)
//   --browsers         measures the clients in Chromium instead of the others, one at a time
//   --firefox          uses Firefox for --browsers
//   refuses            its programs are killed
//   silent             all its packets are dropped, as if it had no power
//   hangs              its programs are stopped, so only TCP connects
//   node-hangs         only its node is stopped
//   cut-off            it reaches the clients, but not the other hosts
//   forgets            its open connections are dead, and new ones are refused
//
// CLIENTS=vote,python measures only these clients (tests/clients/lost_host/clients.mjs).
import { CLIENTS } from '../../tests/clients/lost_host/clients.mjs';
import { playRound } from '../../tests/clients/lost_host/round.mjs';
import { Site } from '../../tests/clients/lost_host/site.mjs';
import { median, printHead, printRow } from '../lib/figures.mjs';
import { scope } from '../lib/scope.mjs';

export default async function ({ parts, positions, limit, browsers, firefox }) {
  const names =
    process.env.CLIENTS?.split(',') ??
    Object.keys(CLIENTS).filter((name) => Boolean(CLIENTS[name].isBrowser) === Boolean(browsers));
  const site = await Site.start(scope);
  if (firefox) site.browser = 'firefox';
  // A secret poll needs several members on its roll, even if only one client is measured.
  await Promise.all(Object.keys(CLIENTS).map((name) => site.admit(name)));
  // Several browsers at once would mostly wait for the processors.
  const groups = browsers ? names.map((name) => [name]) : [names];
  const rounds = [];
  for (const fault of parts) {
    for (const position of positions) {
      const round = { healthy: {}, faulty: {} };
      for (const group of groups) {
        const { healthy, faulty } = await playRound(site, group, fault, position, limit * 1000);
        Object.assign(round.healthy, healthy);
        Object.assign(round.faulty, faulty);
      }
      const times = names.map((name) => `${name} ${Number(round.faulty[name]).toFixed(1)}`);
      console.log(`${fault}, address ${position}, seconds in all: ${times.join(', ')}`);
      rounds.push({ fault, ...round });
    }
  }

  const errors = [];
  printHead('extra seconds', 'healthy', ...parts);
  for (const name of names) {
    const usual = median(rounds.map(({ healthy }) => healthy[name]));
    const extra = ({ faulty: { [name]: seconds } }) => {
      if (seconds instanceof Error) return errors.push(`${name}: ${seconds.message}`) && 'failed';
      return seconds === Infinity ? `>${limit}` : Math.max(0, seconds - usual).toFixed(1);
    };
    const cell = (fault) => rounds.filter((round) => round.fault === fault).map(extra);
    printRow(name, usual, ...parts.map((fault) => cell(fault).join(' ')));
  }
  if (errors.length > 0) throw new Error(errors.join('\n'));
}
