// The list on the page that invites people, and the questions about its file, columns and rows.
import { useState } from 'preact/hooks';
import { t, tx } from '../lib/language.tsx';
import { whyBadAddress } from '../lib/mail.ts';
import {
  answerAbout,
  faultOf,
  isDoubtful,
  nameOfMark,
  readFile,
  reweighted,
  type Answers,
  type Column,
  type Listed,
  type Mark,
  type Reading,
} from '../lib/people_list.ts';
import { useProblem } from '../lib/problem.ts';
import { may, useReader } from '../lib/reader.ts';
import { Choice, Input } from '../parts/input.tsx';
import { Badge, Failure, Field, Shortened } from '../parts/parts.tsx';
import { Face } from '../parts/person.tsx';

const MARKS_STEP = 10;

/** What the officer says of a row that resembles somebody, or has notes. */
export type Decision = 'somebody else' | 'new link' | 'leave out';

export function ListField({ text, change }: { text: string; change: (text: string) => void }) {
  const [problem, setProblem] = useProblem();
  const [unclear, setUnclear] = useState<Reading & { file: File }>();
  const read = async (file: File, encoding?: string) => {
    setProblem(null);
    setUnclear(undefined);
    const reading = await readFile(file, encoding);
    if (reading.readings?.length) setUnclear({ ...reading, file });
    else if (reading.fault === 'unreadable') throw faultOf(reading);
    else change(reading.text ?? '');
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
        <input
          class="unseen"
          type="file"
          accept=".csv,.tsv,.txt,.vcf,text/*"
          onChange={({ currentTarget }) => {
            const [file] = currentTarget.files ?? [];
            if (file) read(file).catch(setProblem);
            currentTarget.value = '';
          }}
        />
        {t('Choose a CSV or vCard file')}
      </label>
      {unclear && (
        <div class="card stack tight" role="status">
          <b>{t('Which spelling is right?')}</b>
          <div class="row">
            {unclear.readings?.map(({ encoding, sample }) => (
              <button type="button" onClick={() => read(unclear.file, encoding).catch(setProblem)}>
                <bdi>{sample}</bdi> ({encoding})
              </button>
            ))}
          </div>
        </div>
      )}
      {problem && <Failure problem={problem} />}
    </>
  );
}

export function Columns({
  columns,
  isSure,
  choose,
}: {
  columns: Column[];
  isSure: boolean;
  choose: (columns: string) => void;
}) {
  const [fields, setFields] = useState(columns.map(({ field }) => field));
  const options: [string, string][] = [
    ['none', t('Leave out')],
    ['name', t('Name')],
    ['firstname', t('First name')],
    ['middlename', t('Middle name')],
    ['lastname', t('Last name')],
    ['email', t('Email')],
    ['id', t('Member number')],
    ['status', t('Status')],
    ['left', t('Has left')],
    ['kind', t('Kind')],
    ['weight', t('Weight of the vote')],
    ['notes', t('Notes')],
  ];
  const isTwice = (field: string, i: number) =>
    !['none', 'email', 'status', 'left', 'notes'].includes(field) && fields.indexOf(field) < i;
  const problemOf = (i: number) => {
    if (isTwice(fields[i], i)) return t('Another column has this meaning already.');
    const isOpen = columns[i].doubtful && fields[i] === columns[i].field;
    return isOpen
      ? t('Check this column. It may say who can vote, or with what weight.')
      : undefined;
  };
  return (
    <details open={!isSure}>
      <summary>{t('Which column is which?')}</summary>
      <div class="stack tight">
        {columns.map(({ title, sample }, i) => (
          <Choice
            label={<bdi>{(title ? `${title}: ${sample}` : sample).slice(0, 80)}</bdi>}
            wrong={problemOf(i)}
            value={fields[i]}
            change={(field) => setFields(fields.map((old, j) => (j === i ? field : old)))}
            options={options}
          />
        ))}
        <button
          type="button"
          onClick={() => choose(columns.map(({ number }, i) => `${number}=${fields[i]}`).join())}
        >
          {t('Use these columns')}
        </button>
      </div>
    </details>
  );
}

/** Names the columns whose values get lost, because one of them may say who has no vote. */
export function Ignored({ columns }: { columns: Column[] }) {
  const titles = columns
    .filter(({ field }) => field === 'none')
    .map(({ number, title }) => title.trim().slice(0, 40) || t('Column {number}', { number }));
  if (titles.length === 0) return null;
  return (
    <p class="small">
      {tx('We ignore these columns: {titles}', { titles: <bdi>{titles.join(', ')}</bdi> })}
    </p>
  );
}

function markWords({ title, value }: Mark) {
  const column = /^\d+$/.test(title) ? t('Column {number}', { number: title }) : title;
  if (value === '') return tx('“{column}” is empty', { column });
  if (value === 'DATE') return tx('“{column}” has a date', { column });
  return tx('“{column}” is “{value}”', { column, value: value.slice(0, 80) });
}

type Answer = (mark: Mark, isInvited: boolean) => void;

function Question({ mark, answers, answer }: { mark: Mark; answers: Answers; answer: Answer }) {
  const choice = (isInvited: boolean, text: string) => (
    <label class="choice">
      <input
        type="radio"
        name={`mark ${nameOfMark(mark)}`}
        checked={answerAbout(mark, answers) === isInvited}
        onChange={() => answer(mark, isInvited)}
      />
      {text}
    </label>
  );
  return (
    <fieldset class="question">
      <legend>{markWords(mark)}</legend>
      <div class="row">
        {choice(
          true,
          t({ one: 'Invite {count} person', other: 'Invite {count} people' }, { count: mark.rows }),
        )}
        {choice(false, t('Leave out'))}
      </div>
    </fieldset>
  );
}

/** Asks once about each status. Clear ones come last, and are answered already. */
export function Questions({
  marks,
  answers,
  answer,
}: {
  marks: Mark[];
  answers: Answers;
  answer: Answer;
}) {
  const doubts = marks.filter(({ doubtful }) => doubtful);
  if (doubts.length === 0 && marks.every((mark) => answerAbout(mark, answers))) return null;
  return (
    <div class="stack tight">
      <b>{t('Some of these people may have no vote. Whom do you invite?')}</b>
      <Shortened
        items={[...doubts, ...marks.filter(({ doubtful }) => !doubtful)]}
        step={MARKS_STEP}
        more={t('Show more')}
      >
        {(shown) => (
          <>
            {shown.map((mark) => (
              <Question key={nameOfMark(mark)} mark={mark} answers={answers} answer={answer} />
            ))}
          </>
        )}
      </Shortened>
    </div>
  );
}

function reasonOf({ verdict, name, address, heldBy, member, other, bad_weight }: Listed) {
  const known = { name: member?.name ?? other ?? '' };
  const present = member?.invited
    ? t('Already invited')
    : known.name.toLowerCase() === name.toLowerCase()
      ? t('Already a member')
      : tx('Already a member, as {name}', known);
  return {
    new: '',
    'no-person': t('This looks like a heading or a sum.'),
    inactive: heldBy && markWords(heldBy),
    unclear: t('We are not sure that we have read this line correctly.'),
    'no-name': name ? t('No name. We suggest this one.') : t('No name.'),
    'long-name': t('This name is too long.'),
    'bad-id': t('We cannot use this member number.'),
    'bad-address': whyBadAddress(address),
    'bad-weight': tx('The weight “{value}” is not a whole number. Correct it in the list.', {
      value: bad_weight.slice(0, 80),
    }),
    'same-id': tx('{name} has the same member number.', known),
    'same-address': tx('{name} has the same address.', known),
    'same-name': tx('This may be {name} again.', known),
    twice: t('Twice in this list'),
    former: t('Was a member before'),
    'other-address': tx('{name} is here already, but not with this address.', known),
    several: t('Already a member'),
    member: present,
  }[verdict];
}

type Correct = (person: { name: string; address: string }) => void;

function Correction({ person, correct }: { person: Listed; correct: Correct }) {
  const [name, setName] = useState(person.name);
  const [address, setAddress] = useState(person.address);
  const isName = /\p{L}/u.test(name) && !name.includes('@');
  const done = () => isName && correct({ name: name.trim(), address: address.trim() });
  // Enter in a field would otherwise send the whole list.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    done();
  };
  return (
    <div class="stack tight" onKeyDown={onKeyDown}>
      <Input label={t('Name')} value={name} change={setName} />
      <Input label={t('Email')} value={address} change={setAddress} inputmode="email" />
      <button type="button" disabled={!isName} onClick={done}>
        {t('Include this person')}
      </button>
    </div>
  );
}

const Offer = ({ text, take }: { text: string; take: () => void }) => (
  <button type="button" class="link small" onClick={take}>
    {text}
  </button>
);

type RowProps = {
  person: Listed & { decision?: Decision };
  hasMailer: boolean;
  correct: Correct;
  decide: (decision?: Decision) => void;
};

export function Row({ person, hasMailer, correct, decide }: RowProps) {
  const { id, name, address, verdict, member, owners, decision, line, notes, weight } = person;
  const [isOpen, setOpen] = useState(false);
  const isHeld = decision ? decision === 'leave out' : verdict !== 'new';
  const before = decision === 'somebody else' ? undefined : reweighted(person)?.weight;
  const isMailed = hasMailer && address !== '';
  const admits = may(useReader(), 'membership');
  const mayRenew =
    member?.invited && (member.status === 'applicant' || (admits && member.status === 'active'));
  const isCertain = verdict === 'member' && (!name || owners?.includes(member?.id ?? ''));
  return (
    <li class="with-actions listed">
      <Face id={name} name={name} away={isHeld} />
      <div class="grow">
        <b>
          <bdi>{name || id || member?.name || t('Line {line}', { line })}</bdi>
        </b>
        <small>
          <bdi>{address || (!isHeld && t('No address: you hand over the link'))}</bdi>
        </small>
        {isHeld && !decision && <small>{reasonOf(person)}</small>}
        {isHeld && person.by_name && <small>{t('Only the name agrees.')}</small>}
        {notes && verdict !== 'member' && (
          <small class="note warn">
            <bdi>{notes}</bdi>
          </small>
        )}
        {!isHeld && !before && weight > 1 && <small>{t('Weight {weight}', { weight })}</small>}
        {before && (
          <small>{t('The weight changes from {before} to {weight}.', { before, weight })}</small>
        )}
        {isDoubtful(person) && !isOpen && (
          <Offer text={t('Confirm or correct')} take={() => setOpen(true)} />
        )}
        {isHeld && mayRenew && ['member', 'other-address'].includes(verdict) && (
          <Offer text={t('Send a new link')} take={() => decide('new link')} />
        )}
        {isHeld &&
          !isDoubtful(person) &&
          !isCertain &&
          name &&
          !['new', 'bad-weight'].includes(verdict) && (
            <Offer
              text={
                verdict === 'former'
                  ? t('Invite as a newcomer')
                  : t('This is somebody else: invite them')
              }
              take={() => decide('somebody else')}
            />
          )}
        {!isHeld && (decision || notes) && (
          <Offer text={t('Leave out')} take={() => decide(decision ? undefined : 'leave out')} />
        )}
        {decision === 'leave out' && (
          <Offer text={t('Include this person')} take={() => decide()} />
        )}
      </div>
      {isHeld ? (
        <Badge tone={verdict === 'member' ? '' : 'warn'}>{t('Skipped')}</Badge>
      ) : (
        <Badge tone={isMailed ? 'good' : ''}>{isMailed ? t('Email') : t('By hand')}</Badge>
      )}
      {isDoubtful(person) && isOpen && <Correction person={person} correct={correct} />}
    </li>
  );
}
