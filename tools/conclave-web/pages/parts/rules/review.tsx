// Shows what a draft of the rules would change, and submits it.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { useAnswer, useLoaded } from '../../lib/answer.ts';
import { pathOf } from '../../lib/api.ts';
import { useKept } from '../../lib/kept.ts';
import { t } from '../../lib/language.tsx';
import { nextId } from '../../lib/next_id.ts';
import { pasteTable } from '../../lib/paste.ts';
import { isAmong, useReader } from '../../lib/reader.ts';
import { navigate } from '../../lib/router.ts';
import { checkRules, isSame, packedText, type InForce, type Rules } from '../../lib/rules.ts';
import { sign, submitSigned } from '../../lib/sign.ts';
import { Rewordings } from '../effects.tsx';
import { Input } from '../input.tsx';
import { Action, Loaded, Section } from '../parts.tsx';
import { Answers } from './answers.tsx';
import { Newcomers } from './newcomers.tsx';
import { refusalWords, titleOf } from './words.ts';

type Draft = { rules: Rules; inForce?: InForce; done: () => void };

const send = async (kind: string, body: object) => submitSigned(await sign(kind, body));

export const Lines = ({ lines }: { lines: string[] }) => (
  <ul class="list bare">
    {lines.map((line) => (
      <li>{line}</li>
    ))}
  </ul>
);

/** Shows what `children` make of the plan of a file, or why the file cannot be adopted. */
function Planned({
  rules,
  children,
}: {
  rules: Rules;
  children: (preview: Api.Preview) => ComponentChildren;
}) {
  const { id } = useReader();
  const start = useAnswer('', {}).value;
  const checked = useLoaded(`plan of ${packedText(rules)}`, () => checkRules(id, rules));
  const show = (preview: Api.Preview) => {
    const { refusal } = preview;
    if (refusal || (rules.reads === 'members' && start?.gateway_key === false))
      return (
        <p class="note bad" role="alert">
          {refusal
            ? refusalWords(rules, refusal)
            : t(
                'These pages would stop working if only members could read. Ask whoever runs the server to give it a key, or let anybody read.',
              )}
        </p>
      );
    return children(preview);
  };
  return <Loaded from={checked}>{show}</Loaded>;
}

const Folded = ({ title, children }: { title: string; children: ComponentChildren }) => (
  <details>
    <summary>{title}</summary>
    {children}
  </details>
);

/** Shows the founder's answers and any dangers, and folds the rest. `children` are the rules. */
export function ReviewAdoption({ rules, done, children }: Draft & { children: ComponentChildren }) {
  const adopt = async () => {
    await send('constitution.apply', { file: rules });
    done();
    navigate('/rules');
  };
  const show = ({ effects, dangers = [], warnings = [], plan = [] }: Api.Preview) => (
    <>
      <Answers rules={rules} />
      {dangers.length > 0 && (
        <Section title={t('Before you adopt them')}>
          <Lines lines={dangers} />
        </Section>
      )}
      <div class="stack tight">
        {warnings.length > 0 && (
          <Folded
            title={t(
              { one: '{count} warning', other: '{count} warnings' },
              { count: warnings.length },
            )}
          >
            <Lines lines={warnings} />
          </Folded>
        )}
        <Folded title={t('Who could then do what')}>
          <Lines lines={plan.slice(effects.length)} />
        </Folded>
        <Folded title={t('Read all the rules')}>{children}</Folded>
      </div>
      <Newcomers rules={rules} />
      <p class="note warn">
        {t(
          'From then on these rules bind you too. There are no chairs any more, and you cannot go back to having no constitution.',
        )}
      </p>
      <Action kind="main" run={adopt}>
        {t('Adopt these rules')}
      </Action>
    </>
  );
  return <Planned rules={rules}>{show}</Planned>;
}

function Changes({ effects, rules = [], dangers = [], warnings = [], plan = [] }: Api.Preview) {
  return (
    <>
      {dangers.length + warnings.length > 0 && (
        <Section title={t('Look at this first')}>
          <Lines lines={[...dangers, ...warnings]} />
        </Section>
      )}
      <Section title={t('What changes')}>
        <Rewordings rules={rules} changes={effects} />
      </Section>
      <Folded title={t('Who could then do what')}>
        <Lines lines={plan} />
      </Folded>
    </>
  );
}

/** Returns the name and the settings of the track on which the rules are amended. */
export const amendingTrack = ({ tracks = {} }: Rules) =>
  Object.entries(tracks).find(([, { may }]) => may?.includes('rules'));

export function ReviewAmendment({ rules, inForce, done }: Draft & { inForce: InForce }) {
  const reader = useReader();
  const [title, setTitle] = useKept('amendment title', '');
  const [reason, setReason] = useKept('amendment reason', '');
  const [name, track] = amendingTrack(inForce.file) ?? [];
  const body = { file: rules, replaces: inForce.sha256, base: inForce.version };
  const finish = (address: string) => {
    setTitle(null);
    setReason(null);
    done();
    navigate(address);
  };
  const propose = async () => {
    const id = await nextId();
    const [category] = track?.categories ?? []; // a track with categories needs one
    await send('proposal.submit', {
      id,
      title: title.trim() || t('Change our rules'),
      body: reason,
      track: name,
      ...(category && { category }),
      effects: [{ 'constitution.apply': body }],
    });
    finish(`/${pathOf('proposals', id)}`);
  };
  const apply = async () => {
    await send('constitution.apply', { ...body, reason: title.trim() });
    finish('/rules');
  };
  const show = (preview: Api.Preview) => (
    <>
      <Changes {...preview} />
      <Input label={t('Title')} value={title} change={setTitle} />
      <Input
        as="textarea"
        label={t('Why should we change it?')}
        onBeforeInput={pasteTable}
        value={reason}
        change={setReason}
      />
      {!isAmong(reader, track?.from ?? ['members']) && (
        <p class="note warn">
          {t('Our rules let you propose a change only while those who decide on it cannot vote.')}
        </p>
      )}
      {reader.active && (
        <Action kind="main" run={propose}>
          {t('Propose this change')}
        </Action>
      )}
      {reader.powers.includes('rules') && (
        <Action run={apply}>{t('Change the rules now, without a vote')}</Action>
      )}
    </>
  );
  return <Planned rules={rules}>{show}</Planned>;
}

/** Without a constitution, a chair saves each changed policy and track. */
export function ReviewLoose({ rules, inForce: { file }, done }: Draft & { inForce: InForce }) {
  const policies = Object.entries(rules.policies ?? {}).filter(
    ([id, policy]) => !isSame(policy, file.policies?.[id]),
  );
  const tracks = Object.entries(rules.tracks ?? {}).filter(
    ([id, track]) => !isSame(track, file.tracks?.[id]),
  );
  const save = async () => {
    for (const [id, policy] of policies) await send('policy.put', { id, policy });
    for (const [id, track] of tracks) await send('track.put', { id, track });
    done();
    navigate('/rules');
  };
  return (
    <>
      <Section title={t('What changes')}>
        <Lines lines={[...policies, ...tracks].map(([id, part]) => titleOf(id, part))} />
      </Section>
      <p>{t('Votes and proposals that have begun keep their rules.')}</p>
      <Action kind="main" run={save}>
        {t('Change the rules now')}
      </Action>
    </>
  );
}
