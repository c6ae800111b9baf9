// Lets a holder of the power `nodes` make a join token for a new node, and end open tokens.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex, toHex } from 'conclave-client/bytes.ts';
import { keyOfSeed, newSeed } from 'conclave-client/key_seed.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { joinTokenText } from '../lib/join_token.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateTime } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { Command } from '../parts/command.tsx';
import { Choice } from '../parts/input.tsx';
import { Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { Step } from '../parts/step.tsx';

const DAY_MS = 86_400_000;
const ID_DIGITS = 12; // as in `conclave cluster tokens`

type Token = Api.NodeTokensAnswer['items'][number];
/** A token that this page has made. Its secret is only in `command`, and is never stored. */
type Made = { key: string; command: string };

const concernsTokens = ({ type }: ClusterEvent) =>
  ['token.changed', 'member.changed', 'group.changed', 'constitution.adopted'].includes(type);

/** Makes a token for one node and one day. `replaces` is the id of a lost node, or ''. */
async function makeToken(cluster: string, caHash: string, replaces: string): Promise<Made> {
  const { items } = await get('nodes', {});
  const seed = newSeed();
  const { publicKey: key } = await keyOfSeed(seed);
  const text = await joinTokenText({
    cluster: fromHex(cluster),
    caHash: fromHex(caHash),
    seed,
    addresses: items.filter(({ role }) => role !== 'removed').map(({ client }) => client),
  });
  await submitOnce('node.invite', { key, nodes: 1, expires: Date.now() + DAY_MS });
  const flags = replaces === '' ? '' : ` --replace ${replaces}`;
  return { key: toHex(key), command: `echo ${text} | sudo conclave host join${flags}` };
}

function AddNode({ health, onMade }: { health: Api.Health; onMade: (made: Made) => void }) {
  const [chosen, choose] = useState('');
  const { cluster, nodes } = health;
  const caHash = nodes.map(({ status }) => status?.tls?.ca_hash).find(Boolean);
  const down = nodes.filter(({ up }) => !up).map(({ node }) => node);
  const replaces = down.includes(chosen) ? chosen : '';
  if (!cluster || !caHash)
    return (
      <details>
        <summary>{t('For the command line')}</summary>
        {tx('These servers cannot take new nodes by token. Use {command} in a terminal.', {
          command: <code>conclave cluster add</code>,
        })}
      </details>
    );
  const choices = down.map((node): [string, string] => [node, t('Node {node}', { node })]);
  return (
    <Step label={t('Add a node')} run={() => makeToken(cluster, caHash, replaces).then(onMade)}>
      <p>
        {t('You get a command for the new server. Whoever runs a node can read all our records.')}
      </p>
      {down.length > 0 && (
        <Choice
          label={t('It replaces a node that is lost for good')}
          value={replaces}
          change={choose}
          options={[['', t('No')], ...choices]}
        />
      )}
    </Step>
  );
}

function OpenToken({ token, command }: { token: Token; command?: string }) {
  const { key, by, nodes, expires, state } = token;
  return (
    <li class="stack tight">
      <p>
        <b class="id">{key.slice(0, ID_DIGITS)}</b>{' '}
        <span class="small">
          {tx('Made by {name}, until {date}. Nodes that can still join: {nodes}.', {
            name: <Name id={by} />,
            date: dateTime(Number(expires)),
            nodes: Number(nodes),
          })}{' '}
          {state === 'powerless' && t('It does not work, because its maker has lost the power.')}
        </span>
      </p>
      {command && (
        <div class="note stack tight" role="status">
          <p>
            {t(
              'Install Conclave on the new server, and run this there. It is secret, and is shown only now.',
            )}
          </p>
          <Command command={command} name={t('command')} />
        </div>
      )}
      <Act
        label={t('End this token')}
        danger
        command={() => ({ kind: 'node.uninvite', body: { key: fromHex(key) } })}
      >
        <p>{t('No further node can join with it. Nodes that have joined stay.')}</p>
      </Act>
    </li>
  );
}

export function NewNodes({ health }: { health: Api.Health }) {
  const [commands, setCommands] = useState<Record<string, string>>({});
  const tokens = useAnswer('nodes/tokens', {}, concernsTokens);
  // A token without power is listed too, because it works again if its maker regains the power.
  const open = tokens.value?.items.filter(({ state }) => ['open', 'powerless'].includes(state));
  const show = ({ key, command }: Made) => {
    setCommands((before) => ({ ...before, [key]: command }));
    tokens.reload();
  };
  return (
    <Section title={t('New nodes')} id="new-nodes">
      <AddNode health={health} onMade={show} />
      {open && open.length > 0 && (
        <ul class="list" aria-label={t('Open tokens')}>
          {open.map((token) => (
            <OpenToken key={token.key} token={token} command={commands[token.key]} />
          ))}
        </ul>
      )}
    </Section>
  );
}
