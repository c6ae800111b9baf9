// The groups, and one group with its holders and their terms.
import type * as Api from 'conclave-client/answers.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { concernsGroup, concernsGroups, titleOf, useGroups } from '../lib/groups.ts';
import { t, tx } from '../lib/language.tsx';
import { usePages } from '../lib/pages.ts';
import { isAmong, may, useReader, type Reader } from '../lib/reader.ts';
import { titleWords } from '../lib/steps.ts';
import { dateOf, dateTime, fullTime } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { Governed } from '../parts/governed.tsx';
import { Input } from '../parts/input.tsx';
import { MemberPicker } from '../parts/member_picker.tsx';
import { Badge, Empty, Heading, Item, Loaded, More, Section } from '../parts/parts.tsx';
import { Face, Faces, Name } from '../parts/person.tsx';

const CARDS = 6;
const FACES = 3;

function Card({ group }: { group: Api.Group }) {
  const holders =
    useAnswer('groups/{group}/holders', { group: group.id, limit: 20 }, concernsGroups).value
      ?.items ?? [];
  const ends = holders.flatMap(({ until }) => (until ? [Number(until)] : []));
  return (
    <a class="card row group" href={`/${pathOf('groups', group.id)}`}>
      <span class="grow">
        <b>
          <bdi>{titleOf(group)}</bdi>
        </b>
        <small>
          {ends.length > 0
            ? t('Until {date}', { date: dateOf(Math.min(...ends)) })
            : group.words?.size}
        </small>
      </span>
      <Faces ids={holders.slice(0, FACES).map(({ id }) => id)} />
    </a>
  );
}

/** Shows the first groups, those with powers before the others. */
export function GroupCards() {
  const weight = ({ id, powers }: Api.Group) => Number(id === 'chair' || powers.length > 0);
  const groups = useGroups().sort((a, b) => weight(b) - weight(a));
  return (
    groups.length > 0 && (
      <section class="stack tight" aria-label={t('Groups')}>
        <div class="thirds">
          {groups.slice(0, CARDS).map((group) => (
            <Card key={group.id} group={group} />
          ))}
        </div>
        {groups.length > CARDS && (
          <a class="link" href="/groups">
            {t('All groups')}
          </a>
        )}
      </section>
    )
  );
}

export function Groups() {
  const { loaded, showMore } = usePages('groups', {}, 'id', concernsGroups);
  return (
    <>
      <Heading title={t('Groups')}>{t('Groups vote, review, and hold powers.')}</Heading>
      <Governed />
      <Loaded from={loaded}>
        {({ items, more }) => (
          <section class="stack tight" aria-label={t('All groups')}>
            {items.length === 0 && <Empty>{t('There are no groups.')}</Empty>}
            <ul class="list">
              {items.map((group) => (
                <Item href={`/${pathOf('groups', group.id)}`} title={titleOf(group)}>
                  {group.words?.size}
                </Item>
              ))}
            </ul>
            {more && <More show={showMore} />}
          </section>
        )}
      </Loaded>
    </>
  );
}

function Holder({ holder }: { holder: Api.Holder }) {
  const { id, active, until, successor, affiliation } = holder;
  const state = holder.inactive_since ? t('Inactive##a holder of a group') : t('Suspended');
  return (
    <Item
      lead={<Face id={id} />}
      href={`/${pathOf('members', id)}`}
      title={<Name id={id} />}
      end={!active && <Badge tone="warn">{state}</Badge>}
    >
      {affiliation && <bdi>{affiliation}</bdi>}
      {affiliation && until && ' · '}
      {until && (
        <>
          {tx('The term ends on {time}.', { time: dateTime(Number(until)) })}{' '}
          {successor &&
            tx('{name} is elected for the next one.', { name: <Name id={successor} /> })}
        </>
      )}
      {active && holder.missed !== '0' && (
        <> {t('Missed votes in a row: {number}', { number: Number(holder.missed) })}</>
      )}
    </Item>
  );
}

function Pause({ group, isInactive }: { group: string; isInactive: boolean }) {
  const command = (kind: 'group.pause' | 'group.return') => () => ({ kind, body: { group } });
  return isInactive ? (
    <Act key="return" label={t('Become active again')} main command={command('group.return')}>
      <p>{t('You take part in the votes that open from now on.')}</p>
    </Act>
  ) : (
    <Act key="pause" label={t('Take a break')} command={command('group.pause')}>
      <p>{t('You keep your seat, but have no vote and no power here until you return.')}</p>
    </Act>
  );
}

function Holders({ group: { id: group, pause }, reader }: { group: Api.Group; reader: Reader }) {
  const own = useAnswer(reader.bound ? 'members/{id}' : null, { id: reader.id }, concernsGroups);
  const isInactive = own.value?.inactive_in?.includes(group) ?? false;
  const holds = reader.bound && (isInactive || reader.labels.includes(group));
  const { loaded, showMore } = usePages('groups/{group}/holders', { group }, 'id', concernsGroups);
  const resign = (): Command<'group.remove'> => ({
    kind: 'group.remove',
    body: { group, members: [reader.id] },
  });
  return (
    <Section title={t('Who is in it')}>
      <Loaded from={loaded}>
        {({ items, more }) => (
          <>
            {items.length === 0 && !more && <Empty>{t('Nobody is in this group.')}</Empty>}
            <ul class="list">
              {items.map((holder) => (
                <Holder key={holder.id} holder={holder} />
              ))}
            </ul>
            {more && <More show={showMore} />}
          </>
        )}
      </Loaded>
      {holds && pause && <Pause group={group} isInactive={isInactive} />}
      {holds && (
        <Act label={t('Resign')} danger command={resign}>
          <p>
            <strong>{t('You leave this group at once, and lose its powers.')}</strong>
          </p>
        </Act>
      )}
    </Section>
  );
}

/** Shows the form with which a holder of `group:G` adds and removes holders. */
function Change({ group }: { group: string }) {
  const [member, setMember] = useState('');
  const [reason, setReason] = useState('');
  const command = (kind: 'group.add' | 'group.remove') => () => {
    if (!member) throw new Error(t('Choose a member first.'));
    return { kind, body: { group, members: [member], reason: reason.trim() || undefined } };
  };
  const shared = {
    onDone: () => setMember(''),
    children: <p>{t('All members get a notice of it.')}</p>,
  };
  return (
    <Section title={t('Add or remove somebody')}>
      <MemberPicker label={t('Member')} value={member} change={setMember} />
      <Input label={t('Reason (optional)')} value={reason} change={setReason} maxlength={200} />
      <div class="stack tight" key={`${member} ${reason}`}>
        <Act label={t('Add to the group')} main command={command('group.add')} {...shared} />
        <Act
          label={t('Remove from the group')}
          danger
          command={command('group.remove')}
          {...shared}
        />
      </div>
    </Section>
  );
}

/** Leads to the proposals whose fixed effects change this group, such as elections and recalls. */
function Proposing({ group, reader }: { group: string; reader: Reader }) {
  const tracks = useAnswer('tracks', { limit: 1000 }, concernsGroups).value?.items ?? [];
  const changesGroup = ({ track: { effects = [], from } }: Api.Track) =>
    isAmong(reader, from) &&
    effects.some(
      (each) =>
        (
          each['group.elect'] ??
          each['group.add'] ??
          each['group.remove'] ??
          each['group.call-election']
        )?.group === group,
    );
  if (!reader.active) return null;
  const fitting = tracks.filter(changesGroup);
  const elects = fitting.some(({ track }) => track.effects?.some((each) => each['group.elect']));
  return (
    <div class="stack tight">
      <p>
        {t('You cannot change this group alone.')} <a href="/submit">{t('Propose a change')}</a>
      </p>
      <div class="row wrap">
        {fitting.map(({ id, track }) => (
          <a class="button" href={`/submit?${new URLSearchParams({ track: id })}`}>
            <bdi>{titleWords(id, track.title)}</bdi>
          </a>
        ))}
      </div>
      {elects && (
        <p class="small">
          {t(
            'Each election is a yes or no to one candidate. With more candidates than seats, first let the members rank them in a straw poll.',
          )}{' '}
          {may(reader, 'polls') && <a href="/chair/open-poll">{t('Ask a quick question')}</a>}
        </p>
      )}
    </div>
  );
}

function About({ group }: { group: Api.Group }) {
  const { id, words, election } = group;
  const reader = useReader();
  return (
    <div class="columns">
      <Holders group={group} reader={reader} />
      <div class="stack wide">
        {election && (
          <Section title={t('Election##of a group')}>
            {election.proposal ? (
              <p>
                <a class="button main" href={`/${pathOf('proposals', election.proposal)}`}>
                  {t('Go to the running election')}
                </a>
              </p>
            ) : (
              // The gateway's sentence has the time in its own zone.
              <p>
                {election.next
                  ? t('The next election begins on {time}.', {
                      time: fullTime(Number(election.next)),
                    })
                  : words?.election}
              </p>
            )}
          </Section>
        )}
        {words && words.powers.length > 0 && (
          <Section title={t('Without a vote, its holders can')}>
            <ul class="list">
              {words.powers.map((power) => (
                <li>{power}</li>
              ))}
            </ul>
          </Section>
        )}
        {reader.chair && (
          <p class="small">{t('To add or remove somebody, open them in People.')}</p>
        )}
        {reader.bound &&
          (may(reader, 'group', id) ? (
            <Change group={id} />
          ) : (
            <Proposing group={id} reader={reader} />
          ))}
      </div>
    </div>
  );
}

export function Group({ id }: { id: string }) {
  const answer = useAnswer('groups/{group}', { group: id }, concernsGroup);
  const all = (
    <a class="link" href="/groups">
      {t('All groups')}
    </a>
  );
  return (
    <>
      <Heading title={<bdi>{titleOf(answer.value ?? { id, title: '' })}</bdi>} actions={all}>
        {answer.value?.words?.size}
      </Heading>
      <Loaded from={answer}>{(group) => <About group={group} />}</Loaded>
    </>
  );
}
