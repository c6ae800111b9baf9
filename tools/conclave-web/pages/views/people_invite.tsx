// Invites the people of a pasted list or a file, after a preview.
import type * as Api from 'conclave-client/answers.ts';
import type { TargetedEvent } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { addToRound, LINK_DAYS, storedRound, type Terms } from '../lib/inviting.ts';
import { t, tx } from '../lib/language.tsx';
import { useMailer } from '../lib/mail.ts';
import { useCount } from '../lib/members.ts';
import { useNamesakes } from '../lib/namesakes.ts';
import { kindWords } from '../lib/people.ts';
import { judge, readPeople, textOfFile, type Judged } from '../lib/people_list.ts';
import { useProblem } from '../lib/problem.ts';
import { may, useReader } from '../lib/reader.ts';
import { OnlyApplicants } from '../parts/admit_together.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Choice } from '../parts/input.tsx';
import { Badge, Fact, Facts, Failure, Field, Heading, Shortened } from '../parts/parts.tsx';
import { Face } from '../parts/person.tsx';
import { Step } from '../parts/step.tsx';
import { StrictJoining } from '../parts/strict_joining.tsx';
import { Sending } from './people_sending.tsx';

const FILE_BYTES = 5_000_000;
const ROWS_STEP = 50;

const reasonWords = (reason: NonNullable<Judged['skipped']>) =>
  ({
    'no name': t('No name. Write one before the address.'),
    'long name': t('This name is too long.'),
    'bad address': t('This address is not complete.'),
    twice: t('Twice in this list'),
    namesake: t('The same name is further up'),
    member: t('Already a member'),
    invited: t('Already invited'),
    former: t('Was a member before'),
  })[reason];

function Row({
  person,
  hasMailer,
  insist,
}: {
  person: Judged;
  hasMailer: boolean;
  insist: () => void;
}) {
  const { name, address, source, skipped, fault, id } = person;
  const isMailed = hasMailer && address !== '';
  return (
    <li class="with-actions">
      <Face id={name} name={name} away={skipped !== undefined} />
      <div class="grow">
        <b>
          <bdi>{fault ? source : name}</bdi>
        </b>
        <small>
          {skipped ? (
            reasonWords(skipped)
          ) : (
            <bdi>{address || t('No address: you hand over the link')}</bdi>
          )}
        </small>
        {skipped && !fault && skipped !== 'twice' && (
          <button type="button" class="link small" onClick={insist}>
            {id ? t('Send a new link') : t('This is somebody else: invite them')}
          </button>
        )}
      </div>
      {skipped ? (
        <Badge tone={fault ? 'bad' : 'warn'}>{t('Skipped')}</Badge>
      ) : (
        <Badge tone={isMailed ? 'good' : ''}>{isMailed ? t('Email') : t('By hand')}</Badge>
      )}
    </li>
  );
}

function WhatHappens({ terms, total }: { terms: Terms; total: number }) {
  const open = useAnswer('polls', { state: 'open', limit: 1 }).value?.items.at(0);
  return (
    <aside class="stack">
      <h2>{t('What happens')}</h2>
      <Facts>
        {terms.status === 'applicant' ? (
          <Fact icon="comment" title={t('They can read, comment and apply')}>
            {t('They vote once they have been accepted.')}
          </Fact>
        ) : (
          <>
            <Fact icon="vote" title={t('They take part from the next vote')}>
              {open && tx('Not in “{title}”, which is open already.', { title: open.title })}
            </Fact>
            <Fact icon="pie" title={t('They count towards turnout')}>
              {t(
                {
                  one: 'Even before they join. We’ll be {count} member.',
                  other: 'Even before they join. We’ll be {count} members.',
                },
                { count: total },
              )}
            </Fact>
          </>
        )}
        <Fact icon="clock" title={t('Each link works once')}>
          {t(
            { one: 'For {count} day', other: 'For {count} days' },
            { count: terms.days ?? LINK_DAYS },
          )}
        </Fact>
      </Facts>
      <a class="link" href="/people/links">
        {t('A link for a web site or a poster')}
      </a>
      <StrictJoining />
    </aside>
  );
}

function Options({
  terms,
  change,
  admits,
}: {
  terms: Terms;
  change: (terms: Terms) => void;
  admits: boolean;
}) {
  const kinds: Api.Member['kind'][] = ['person', 'model', 'service'];
  return (
    <details>
      <summary>{t('More choices')}</summary>
      <div class="filters">
        {admits && (
          <Choice
            label={t('Invite as')}
            value={terms.status ?? 'active'}
            change={(status) => change({ ...terms, status })}
            options={[
              ['active', t('Member')],
              ['applicant', t('Applicant')],
            ]}
          />
        )}
        <Choice
          label={t('Kind')}
          value={terms.kind ?? 'person'}
          change={(kind) => change({ ...terms, kind })}
          options={kinds.map((kind) => [kind, kindWords(kind)])}
        />
        <Choice
          label={t('Links work for')}
          value={String(terms.days ?? LINK_DAYS)}
          change={(days) => change({ ...terms, days: Number(days) })}
          options={[7, LINK_DAYS, 90].map((count) => [
            String(count),
            t({ one: '{count} day', other: '{count} days' }, { count }),
          ])}
        />
      </div>
    </details>
  );
}

function ListField({ text, change }: { text: string; change: (text: string) => void }) {
  const [problem, setProblem] = useProblem();
  const read = async ({ currentTarget }: TargetedEvent<HTMLInputElement>) => {
    const [file] = currentTarget.files ?? [];
    if (!file) return;
    const found =
      file.size > FILE_BYTES ? null : textOfFile(new Uint8Array(await file.arrayBuffer()));
    setProblem(
      found === null ? t('We cannot read this file. Save it as CSV, or paste its cells.') : null,
    );
    if (found !== null) change(found);
    currentTarget.value = '';
  };
  return (
    <>
      <Field label={t('Names and email addresses')}>
        {(attributes) => (
          <textarea
            class="people-list"
            dir="auto"
            spellcheck={false}
            placeholder={t('Kaisa Esimerkki, kaisa@example.org')}
            value={text}
            onInput={({ currentTarget }) => change(currentTarget.value)}
            {...attributes}
          />
        )}
      </Field>
      <label class="link file-choice">
        <input class="unseen" type="file" accept=".csv,.tsv,.txt,text/*" onChange={read} />
        {t('Choose a CSV file')}
      </label>
      {problem && <Failure problem={problem} />}
    </>
  );
}

const inviteWords = (count: number, { status }: Terms) =>
  status === 'applicant'
    ? t(
        {
          one: 'Invite {count} person as an applicant',
          other: 'Invite {count} people as applicants',
        },
        { count },
      )
    : t(
        { one: 'Invite {count} person as a member', other: 'Invite {count} people as members' },
        { count },
      );

function Form({ begin }: { begin: () => void }) {
  const reader = useReader();
  const admits = may(reader, 'membership');
  const hasMailer = useMailer();
  const [text, setText] = useState('');
  const [insisted, setInsisted] = useState<string[]>([]);
  const [terms, setTerms] = useState<Terms>({ status: admits ? 'active' : 'applicant' });
  const listed = useMemo(() => readPeople(text), [text]);
  const names = listed.filter(({ fault }) => !fault).map(({ name }) => name);
  const { members, addresses, complete, problem } = useNamesakes(names, hasMailer === true);
  const people = judge(listed, members, addresses, insisted);
  const guests = people.filter(({ skipped }) => !skipped);
  const skipped = people.filter((person) => person.skipped);
  const active = useCount({ status: 'active' }) ?? 0;
  const invite = async () => {
    if (guests.length === 0)
      throw new Error(t('There is nobody to invite. Enter some names first.'));
    if (!complete) throw new Error(t('We are still checking who is already a member. Try again.'));
    addToRound(reader.id, guests, terms);
    begin();
  };
  return (
    <>
      <Heading title={t('Invite people')}>
        {t('Paste a list from a spreadsheet or an email.')}
      </Heading>
      {problem && <Failure problem={problem} />}
      {!admits && <OnlyApplicants />}
      <div class="columns">
        <Step
          look="main big"
          label={complete && guests.length > 0 ? inviteWords(guests.length, terms) : t('Invite')}
          run={invite}
        >
          <ListField text={text} change={setText} />
          {skipped.length > 0 && (
            <p class="small" role="status">
              {t(
                { one: '{count} line will be skipped.', other: '{count} lines will be skipped.' },
                { count: skipped.length },
              )}
            </p>
          )}
          {/* In a long list, the skipped lines come first, or nobody would see them. */}
          <Shortened
            items={people.length > ROWS_STEP ? [...skipped, ...guests] : people}
            step={ROWS_STEP}
            more={t('Show more')}
          >
            {(shown) => (
              <ul class="list bare">
                {shown.map((person) => (
                  <Row
                    person={person}
                    hasMailer={hasMailer === true}
                    insist={() => setInsisted([...insisted, person.source])}
                  />
                ))}
              </ul>
            )}
          </Shortened>
          <Options terms={terms} change={setTerms} admits={admits} />
          {hasMailer === false && (
            <p class="note warn">
              {t('Nobody is notified: this group sends no email. You hand over the links.')}
            </p>
          )}
          <p class="small">
            {t('Their names stay on the record for good. Their addresses never go there.')}
          </p>
        </Step>
        <WhatHappens terms={terms} total={active + guests.filter(({ id }) => !id).length} />
      </div>
    </>
  );
}

function Inviting() {
  const { id } = useReader();
  const [isSending, setSending] = useState(() => Boolean(storedRound(id)?.left.length));
  return isSending ? (
    <Sending officer={id} done={() => setSending(false)} />
  ) : (
    <Form begin={() => setSending(true)} />
  );
}

export function Invite() {
  const reader = useReader();
  if (may(reader, 'membership') || may(reader, 'register')) return <Inviting />;
  return (
    <>
      <Heading title={t('Invite people')} />
      <ChairsOnly />
    </>
  );
}
