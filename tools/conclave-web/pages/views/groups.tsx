// The groups, and one group with its holders.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import type { ClusterEvent } from '../lib/live.ts';
import { needMember } from '../lib/member_id.ts';
import { usePages } from '../lib/pages.ts';
import { may, useReader, type Reader } from '../lib/reader.ts';
import type { Command } from '../lib/sign.ts';
import { dateTime } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { Member } from '../parts/comment.tsx';
import { Governed } from '../parts/governed.tsx';
import { IdInput, Input } from '../parts/input.tsx';
import { Badge, Empty, Heading, Loaded, Section } from '../parts/parts.tsx';

const concernsGroups = ({ type }: ClusterEvent) =>
  type === 'group.changed' || type === 'member.changed' || type === 'constitution.adopted';

const More = ({ show }: { show: () => void }) => (
  <div>
    <button type="button" onClick={show}>
      Show more
    </button>
  </div>
);

export function Groups() {
  const { loaded, showMore } = usePages('groups', {}, 'id', concernsGroups);
  return (
    <>
      <Heading title="Groups">Groups vote, review, and hold powers.</Heading>
      <Governed />
      <Loaded from={loaded}>
        {({ items, more }) => (
          <section class="card" aria-label="All groups">
            {items.length === 0 && <Empty>There are no groups.</Empty>}
            <ul class="list">
              {items.map(({ id, title, words }) => (
                <li class="row spread">
                  <a href={`/${pathOf('groups', id)}`}>{title || id}</a>
                  <span class="quiet small">{words?.size}</span>
                </li>
              ))}
            </ul>
            {more && <More show={showMore} />}
          </section>
        )}
      </Loaded>
    </>
  );
}

function Holders({ group, reader }: { group: string; reader: Reader }) {
  const { loaded, showMore } = usePages('groups/{group}/holders', { group }, 'id', concernsGroups);
  const resign = (): Command<'group.remove'> => ({
    kind: 'group.remove',
    body: { group, members: [reader.id] },
  });
  return (
    <Section title="Holders">
      <Loaded from={loaded}>
        {({ items, more }) => (
          <>
            {items.length === 0 && !more && <Empty>Nobody is in this group.</Empty>}
            <ul class="list">
              {items.map(({ id, name, active, until, successor }) => (
                <li class="row spread" key={id}>
                  <span>
                    <a href={`/${pathOf('members', id)}`}>{name || id}</a>{' '}
                    {!active && <Badge tone="warn">suspended</Badge>}
                  </span>
                  {until && (
                    <span class="quiet small">
                      The term ends on {dateTime(Number(until))}
                      {successor && (
                        <>
                          ; <Member id={successor} /> is elected for the next one
                        </>
                      )}
                    </span>
                  )}
                </li>
              ))}
            </ul>
            {more && <More show={showMore} />}
          </>
        )}
      </Loaded>
      {reader.bound && reader.labels.includes(group) && (
        <Act label="Resign" danger command={resign}>
          <p>
            <strong>You leave this group at once, and lose its powers.</strong>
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
  const command = (kind: 'group.add' | 'group.remove') => async () => {
    if (!member.trim()) throw new Error('Enter the id of a member first.');
    const { id } = await needMember(member.trim());
    return { kind, body: { group, members: [id], reason: reason.trim() || undefined } };
  };
  const shared = { onDone: () => setMember(''), children: <p>All members get a notice of it.</p> };
  return (
    <Section title="Add or remove a holder">
      <IdInput label="Member" help="The id of a member" value={member} change={setMember} />
      <Input label="Reason (optional)" value={reason} change={setReason} maxlength={200} />
      <div class="stack" key={`${member} ${reason}`}>
        <Act label="Add to the group" main command={command('group.add')} {...shared} />
        <Act label="Remove from the group" danger command={command('group.remove')} {...shared} />
      </div>
    </Section>
  );
}

function About({ group: { id, words } }: { group: Api.Group }) {
  const reader = useReader();
  return (
    <div class="columns">
      <Holders group={id} reader={reader} />
      <div class="stack">
        {words && words.powers.length > 0 && (
          <Section title="Each holder can, alone">
            <ul>
              {words.powers.map((power) => (
                <li>{power}</li>
              ))}
            </ul>
          </Section>
        )}
        {reader.bound &&
          (may(reader, 'group', id) ? (
            <Change group={id} />
          ) : (
            <p>
              You cannot change this group alone, but you can <a href="/submit">propose a change</a>
              .
            </p>
          ))}
      </div>
    </div>
  );
}

export function Group({ id }: { id: string }) {
  const answer = useAnswer('groups/{group}', { group: id }, concernsGroups);
  return (
    <>
      <Heading title={answer.value?.title || id} actions={<a href="/groups">All groups</a>}>
        {answer.value?.words?.size}
      </Heading>
      <Loaded from={answer}>{(group) => <About group={group} />}</Loaded>
    </>
  );
}
