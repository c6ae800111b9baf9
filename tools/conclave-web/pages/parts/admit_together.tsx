// What inviting means for an officer who may invite only applicants, and one proposal that admits
// many of them. A group needs that if it adopted its constitution before it invited its members.
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { nextId } from '../lib/next_id.ts';
import { readList } from '../lib/pages.ts';
import { changesMember } from '../lib/people.ts';
import { navigate } from '../lib/router.ts';
import { Act } from './act.tsx';
import { Tick, toggled } from './choices.tsx';
import { Loaded } from './parts.tsx';
import { Name } from './person.tsx';

const EFFECTS_MAX = 64; // of one proposal

function Together() {
  const [spared, setSpared] = useState<string[]>([]);
  const [{ after, isSent }, setBatch] = useState({ after: '', isSent: false });
  const begun = { items: [], more: true, next: after || undefined };
  // An applicant who is admitted before joining could join only with a confirmation, and that
  // needs the power `membership`.
  const joined = useLoaded(
    `applicants who have joined, after ${after}`,
    () => readList('members', { applicants: true, invitation: 'none' }, 'id', EFFECTS_MAX, begun),
    changesMember,
  );
  const ids =
    joined.value?.items.filter(({ kind }) => kind !== 'service').map(({ id }) => id) ?? [];
  const next = joined.value?.next;
  const chosen = ids.filter((id) => !spared.includes(id));
  const command = async (): Promise<Command<'proposal.submit'>> => {
    if (chosen.length === 0) throw new Error(t('Choose a member first.'));
    const title = t(
      { one: 'Admit {count} applicant', other: 'Admit {count} applicants' },
      { count: chosen.length },
    );
    const effects = chosen.map((id) => ({ 'member.update': { id, status: 'active' as const } }));
    return { kind: 'proposal.submit', body: { id: await nextId(), title, body: '', effects } };
  };
  if (!joined.value) return <Loaded from={joined}>{() => null}</Loaded>;
  if (ids.length === 0) return <p>{t('No applicant has joined yet.')}</p>;
  return (
    <>
      {isSent && (
        <p role="status">
          {t('The proposal is submitted. Another one can admit these applicants.')}
        </p>
      )}
      <div>
        {ids.map((id) => (
          <Tick key={id} isOn={chosen.includes(id)} change={() => setSpared(toggled(spared, id))}>
            <Name id={id} />
          </Tick>
        ))}
      </div>
      <Act
        key={chosen.join()}
        label={t('Propose to admit them')}
        command={command}
        onDone={({ id }) =>
          next ? setBatch({ after: next, isSent: true }) : navigate(`/${pathOf('proposals', id)}`)
        }
      >
        <p>{t('If this proposal passes, they all become members who can vote.')}</p>
      </Act>
      {next && (
        <button onClick={() => setBatch({ after: next, isSent: false })}>
          {t('Show the next applicants')}
        </button>
      )}
    </>
  );
}

export const OnlyApplicants = () => (
  <div class="card flat stack tight">
    <p>
      <strong>{t('Under our rules, you invite applicants, not members.')}</strong>{' '}
      {t('They cannot vote until they are admitted, usually by a vote.')}
    </p>
    <details>
      <summary>{t('Admit many with one vote')}</summary>
      <div class="stack tight">
        <p class="small">{t('Invite them first, and come back when they have joined.')}</p>
        <Together />
      </div>
    </details>
  </div>
);
