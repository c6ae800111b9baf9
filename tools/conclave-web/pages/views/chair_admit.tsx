// Admits somebody who has made their own key. Earlier releases gave newcomers a link to this page.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { keyOfText, keyText } from 'conclave-client/signer.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { findMember } from '../lib/member_id.ts';
import { kindWords, NAME_MAX, storedGroups, wrongId } from '../lib/people.ts';
import { may, useReader } from '../lib/reader.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { GroupChoice } from '../parts/group_choice.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { Failure, Heading, Loaded, Section } from '../parts/parts.tsx';

type Newcomer = { id: string; name: string; publicKey: Uint8Array };

const KINDS: Api.Member['kind'][] = ['person', 'model', 'service'];

function Form({ id, name: proposed, publicKey }: Newcomer) {
  const reader = useReader();
  const admits = may(reader, 'membership');
  const [name, setName] = useState(proposed);
  const [status, setStatus] = useState<'active' | 'applicant'>(admits ? 'active' : 'applicant');
  const [kind, setKind] = useState<Api.Member['kind']>('person');
  const [groups, setGroups] = useState<string[]>([]);
  const votes = status === 'active';
  const { classes, roles } = storedGroups(groups);
  const body = {
    id,
    key: publicKey,
    name: name.trim() || undefined,
    kind,
    status,
    classes: classes.length > 0 ? classes : undefined,
    roles: roles.length > 0 ? roles : undefined,
  };
  const values = { name: name || id };
  return (
    <Section title={tx('{name} wants to join', { name: proposed || id })}>
      <p>
        {t('Whoever has made this link gets the membership. Do you trust the way that it came?')}
      </p>
      <Input label={t('Name')} value={name} change={setName} maxlength={NAME_MAX} />
      {admits && (
        <Choice
          label={t('Status')}
          value={status}
          change={setStatus}
          options={[
            ['active', t('Member')],
            ['applicant', t('Applicant')],
          ]}
        />
      )}
      <Choice
        label={t('Kind')}
        value={kind}
        change={setKind}
        options={KINDS.map((each) => [each, kindWords(each)])}
      />
      {reader.chair && <GroupChoice value={groups} change={setGroups} />}
      <Act
        key={[name, status, kind, groups].join()}
        label={votes ? t('Admit as a member') : t('Let them apply')}
        main
        command={() => ({ kind: 'member.admit', body })}
      >
        <p>
          {votes
            ? tx('{name} will take part in votes that open from now on.', values)
            : tx('{name} can comment and propose, but takes no part in later votes.', values)}
        </p>
      </Act>
    </Section>
  );
}

function Admit(newcomer: Newcomer) {
  const { id, publicKey } = newcomer;
  const found = useLoaded(
    `member to admit ${id}`,
    () => findMember(id),
    (event) => event.type.startsWith('member.') && event.member?.toLowerCase() === id.toLowerCase(),
  );
  return (
    <Loaded from={found}>
      {(member) =>
        !member ? (
          <Form {...newcomer} />
        ) : member.id === id && keyText(fromHex(member.key ?? '')) === keyText(publicKey) ? (
          <p class="note good" role="status">
            {tx('{name} is admitted. Please tell them.', { name: member.name || id })}{' '}
            <a href={`/${pathOf('members', id)}`}>{t('See the member')}</a>
          </p>
        ) : (
          <p class="note bad" role="alert">
            {tx('There is already another member {id}. Send an invitation instead.', {
              id: member.id,
            })}
          </p>
        )
      }
    </Loaded>
  );
}

export function AdmitMember({ search }: { search: URLSearchParams }) {
  const id = search.get('id') ?? '';
  const key = keyOfText(search.get('key') ?? '');
  return (
    <div class="stack entry">
      <Heading title={t('Admit a member')} />
      <ChairsOnly powers={['membership', 'register']}>
        {key && !wrongId(id) ? (
          <Admit id={id} name={(search.get('name') ?? '').slice(0, NAME_MAX)} publicKey={key} />
        ) : (
          <Failure
            problem={new Error(t('A part of this link is missing. Copy all of it, and try again.'))}
          />
        )}
      </ChairsOnly>
    </div>
  );
}
