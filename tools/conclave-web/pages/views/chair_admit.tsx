// Admits a member. A new member sends a chair the link to this page.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { keyOfText, keyText } from '../lib/keys.ts';
import { findMember } from '../lib/member_id.ts';
import { labelsOf, storedGroups, wrongId } from '../lib/people.ts';
import { may, useReader } from '../lib/reader.ts';
import { fromHex } from '../lib/sign.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Choice, IdInput, Input } from '../parts/input.tsx';
import { Failure, Section } from '../parts/parts.tsx';

function Form({
  id,
  name: proposed,
  publicKey,
}: {
  id: string;
  name: string;
  publicKey: Uint8Array;
}) {
  const reader = useReader();
  const admits = may(reader, 'membership');
  const [name, setName] = useState(proposed);
  const [status, setStatus] = useState<'active' | 'applicant'>(admits ? 'active' : 'applicant');
  const [kind, setKind] = useState<Api.Member['kind']>('person');
  const [groups, setGroups] = useState('');
  const votes = status === 'active';
  const { classes, roles } = storedGroups(labelsOf(groups));
  const body = {
    id,
    key: publicKey,
    name: name.trim() || undefined,
    kind,
    status,
    classes: classes.length > 0 ? classes : undefined,
    roles: roles.length > 0 ? roles : undefined,
  };
  return (
    <div class="narrow">
      <Section title={`${proposed || id} wants to join`}>
        <dl class="facts">
          <dt>id</dt>
          <dd class="id">{id}</dd>
          <dt>key</dt>
          <dd class="id">{keyText(publicKey)}</dd>
        </dl>
        <p>
          Did you get this link from {proposed || id} in person, or by a way that you trust? Whoever
          has made the link gets the membership.
        </p>
        <Input label="Name" value={name} change={setName} maxlength={60} />
        {admits && (
          <Choice
            label="As"
            value={status}
            change={setStatus}
            options={[
              ['active', 'a member, who votes'],
              ['applicant', 'an applicant, about whom the members vote'],
            ]}
          />
        )}
        <Choice
          label="Kind"
          value={kind}
          change={setKind}
          options={[
            ['person', 'person'],
            ['model', 'model'],
            ['service', 'service'],
          ]}
        />
        {reader.chair && (
          <IdInput
            label="Groups"
            help="Can stay empty. Rules and polls can be for some groups only."
            value={groups}
            change={setGroups}
          />
        )}
        <Act
          key={[name, status, kind, classes].join()}
          label={votes ? 'Admit as a member' : 'Register as an applicant'}
          main
          command={() => ({ kind: 'member.admit', body })}
        >
          <p>
            <strong>
              {votes
                ? `${name || id} can vote in all polls that open from now on.`
                : `${name || id} can comment and submit proposals, and apply for membership.`}
            </strong>
            {votes && ' Polls that are open now keep their roll.'}
          </p>
        </Act>
      </Section>
    </div>
  );
}

function Admit(props: { id: string; name: string; publicKey: Uint8Array }) {
  const { value: found, problem } = useLoaded(
    `member to admit ${props.id}`,
    async () => ({ member: await findMember(props.id) }),
    (event) =>
      event.type.startsWith('member.') && event.member?.toLowerCase() === props.id.toLowerCase(),
  );
  const { bound } = useReader();
  const value = found?.member;
  if (value?.id === props.id && keyText(fromHex(value.key)) === keyText(props.publicKey)) {
    return (
      <>
        <p class="note good" role="status">
          {value.name || props.id} is admitted. The page of {value.name || props.id} has noticed it.
        </p>
        <p class="row">
          <a class="button" href={`/${pathOf('members', props.id)}`}>
            {bound ? 'See the member' : 'Groups'}
          </a>
          <a href="/chair">{bound ? 'Your powers' : 'For chairs'}</a>
        </p>
      </>
    );
  }
  if (value)
    return (
      <p class="note bad" role="alert">
        There is already another member {value.id}. Ask for a link with another id.
      </p>
    );
  if (found) return <Form {...props} />;
  return problem ? (
    <Failure problem={problem} />
  ) : (
    <p class="quiet" role="status">
      Loading …
    </p>
  );
}

export function AdmitMember({ search }: { search: URLSearchParams }) {
  const id = search.get('id') ?? '';
  const key = keyOfText(search.get('key') ?? '');
  const isWhole = key && !wrongId(id);
  return (
    <>
      <h1 tabindex={-1}>Admit a member</h1>
      <ChairsOnly powers={['membership', 'register']}>
        {isWhole ? (
          <Admit id={id} name={(search.get('name') ?? '').slice(0, 60)} publicKey={key} />
        ) : (
          <Failure
            problem={
              new Error('A part of this link is missing. Ask for it again, and copy all of it.')
            }
          />
        )}
      </ChairsOnly>
    </>
  );
}
