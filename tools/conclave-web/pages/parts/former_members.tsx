// Says how many former members still read in a private group, and proposes to end that. Officers
// who record a departure cannot end it themselves, because they could then shut a critic out.
import type { Command } from 'conclave-client/sign.ts';
import { useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { changesMembers, useCount } from '../lib/members.ts';
import { nextId } from '../lib/next_id.ts';
import { listFields } from '../lib/pages.ts';
import { useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { Act } from './act.tsx';
import { EFFECTS_MAX } from './admit_together.tsx';
import { useHello } from './brand.tsx';
import { Loaded } from './parts.tsx';

/** Somebody who never joined has no key with which to read. */
const READERS = { status: 'retired', invitation: 'none' } as const;

/** Returns the proposals that would revoke former members, and those whom none of them names. */
async function loadProposed() {
  const [readers, underway] = await Promise.all([
    listFields('members', READERS, ['id']),
    listFields('proposals', { underway: true }, ['id', 'title', 'effects', 'step']),
  ]);
  const former = new Set(readers.map(({ id }) => id));
  const proposals = underway
    .filter(({ step }) => step?.state === 'active')
    .map(({ id, title, effects }) => ({
      id,
      title,
      revokes: effects.flatMap((effect) => effect['member.revoke']?.id ?? []),
    }))
    .filter(({ revokes }) => revokes.some((id) => former.has(id)));
  const covered = new Set(proposals.flatMap(({ revokes }) => revokes));
  return { proposals, others: [...former].filter((id) => !covered.has(id)) };
}

async function revoking(ids: string[]): Promise<Command<'proposal.submit'>> {
  const title = t(
    {
      one: 'End the access of {count} former member',
      other: 'End the access of {count} former members',
    },
    { count: ids.length },
  );
  const effects = ids.map((id) => ({ 'member.revoke': { id } }));
  return { kind: 'proposal.submit', body: { id: await nextId(), title, body: '', effects } };
}

function Propose() {
  const proposed = useLoaded(
    'proposals about former members',
    loadProposed,
    (event) => changesMembers(event) || event.type.startsWith('proposal.'),
  );
  return (
    <Loaded from={proposed}>
      {({ proposals, others }) => (
        <>
          {proposals.map(({ id, title }) => (
            <p key={id}>
              {t('Under way')}:{' '}
              <a href={`/${pathOf('proposals', id)}`}>
                <bdi>{title}</bdi>
              </a>
            </p>
          ))}
          {others.length > 0 && (
            <Act
              label={t('Propose to end their access')}
              command={() => revoking(others.slice(0, EFFECTS_MAX))}
              onDone={({ id }) => navigate(`/${pathOf('proposals', id)}`)}
              atOnce
            >
              {t('If this proposal passes, they can come back only as new members.')}
            </Act>
          )}
        </>
      )}
    </Loaded>
  );
}

export function FormerMembers() {
  const { active, bound, chair } = useReader();
  const isPrivate = useHello()?.reads === 'members';
  const count = useCount(isPrivate && active ? READERS : null);
  if (!count) return null;
  return (
    <div class="card flat stack tight">
      <p>
        <strong>
          {t(
            {
              one: '{count} former member can still read.',
              other: '{count} former members can still read.',
            },
            { count },
          )}
        </strong>{' '}
        <a href="/people?status=retired">{t('See who has left')}</a>
      </p>
      {bound && <Propose />}
      {chair && <p class="small">{t('You can end that on the page of each of them.')}</p>}
    </div>
  );
}
