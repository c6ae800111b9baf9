// Invites the people of a pasted list or a file, after a preview.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { addToRound, LINK_DAYS, storedRound, type Guest, type Terms } from '../lib/inviting.ts';
import { t, tx } from '../lib/language.tsx';
import { useMailer } from '../lib/mail.ts';
import { useCount } from '../lib/members.ts';
import { kindWords } from '../lib/people.ts';
import {
  answerAbout,
  isRecognised,
  KINDS,
  nameOfMark,
  reweighted,
  useList,
  type Answers,
  type Corrections,
  type Listed,
  type Mark,
} from '../lib/people_list.ts';
import { may, useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { OnlyApplicants } from '../parts/admit_together.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Tick } from '../parts/choices.tsx';
import { Choice } from '../parts/input.tsx';
import { Fact, Facts, Failure, Heading, Shortened } from '../parts/parts.tsx';
import { Step } from '../parts/step.tsx';
import { StrictJoining } from '../parts/strict_joining.tsx';
import {
  Columns,
  Ignored,
  ListField,
  Questions,
  Row,
  type Decision,
} from './people_invite_list.tsx';
import { EarlierLinks, Sending } from './people_sending.tsx';

const ROWS_STEP = 50;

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
          options={KINDS.map((kind) => [kind, kindWords(kind)])}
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

/** A decision holds only for the finding that the officer has seen. */
const findingOf = ({ name, address, verdict, member }: Listed, place: number) =>
  JSON.stringify([place, name, address, verdict, member?.id]);

type Decided = Listed & { place: number; decision?: Decision };

const isNewcomer = ({ verdict, decision }: Decided) =>
  decision ? decision === 'somebody else' : verdict === 'new';

/** Asks for one consent about several rows. It lapses when a further row needs it. */
function useConsent(rows: Decided[]) {
  const [seen, setSeen] = useState(new Set<string>());
  const findings = rows.map((row) => findingOf(row, row.place) + row.notes);
  return {
    isNeeded: rows.length > 0,
    isOn: findings.every((finding) => seen.has(finding)),
    change: (isOn: boolean) => setSeen(new Set(isOn ? findings : [])),
  };
}

/** Holds the list and the officer's answers. The rows of a changed list are asked about anew. */
function useDraft() {
  const [draft, setDraft] = useState({ text: '', columns: '' });
  const [corrections, setCorrections] = useState<Corrections>({});
  const [decisions, setDecisions] = useState<Record<string, Decision | undefined>>({});
  const [answers, setAnswers] = useState<Answers>({});
  const judged = useList(draft.text, draft.columns, corrections, answers);
  const people = judged.list?.isSure ? judged.list.people : [];
  const marks = judged.list?.isSure ? judged.list.marks : [];
  // A question is needless if other answers have settled all its rows.
  const isUndecided = ({ verdict, marks: places }: Listed) =>
    verdict === 'inactive' && places.every((place) => answerAbout(marks[place], answers) !== false);
  const answer = (mark: Mark, isInvited: boolean) => {
    setAnswers({ ...answers, [nameOfMark(mark)]: isInvited });
    if (isInvited) return;
    // A corrected row is invited whatever its marks say, so the later answer ends the correction.
    const others = Object.entries(corrections).filter(
      ([place]) => !people[Number(place)]?.marks.includes(marks.indexOf(mark)),
    );
    setCorrections(Object.fromEntries(others));
  };
  const rows = people.map((person, place): Decided => ({
    ...person,
    place,
    decision: decisions[findingOf(person, place)],
  }));
  const notesRead = useConsent(rows.filter((row) => row.notes && isNewcomer(row)));
  const skipsChecked = useConsent(
    rows.filter(
      (row) => !row.decision && !['new', 'inactive'].includes(row.verdict) && !isRecognised(row),
    ),
  );
  return {
    ...judged,
    text: draft.text,
    marks,
    answers,
    hasQuestions: people.some(isUndecided),
    isAgreed: notesRead.isOn && skipsChecked.isOn,
    answer,
    rows,
    notesRead,
    skipsChecked,
    change: (text: string, columns = '') => {
      setDraft({ text, columns });
      setCorrections({});
    },
    correct: (more: Corrections) => judged.isCurrent && setCorrections({ ...corrections, ...more }),
    decide: (place: number, decision?: Decision) =>
      setDecisions({ ...decisions, [findingOf(people[place], place)]: decision }),
  };
}
type Draft = ReturnType<typeof useDraft>;

function guestsOf({ rows }: Draft, terms: Terms) {
  return rows.flatMap((row): Guest[] => {
    const { id, name, address, kind, applies, weight, member, decision } = row;
    if (decision === 'new link' && member) return [{ id: member.id, name: member.name, address }];
    const listed: Guest['listed'] = {
      id: id || undefined,
      kind: KINDS.find((each) => each === kind.toLowerCase()) ?? terms.kind,
      status: applies ? 'applicant' : terms.status,
      weight: weight > 1 ? weight : undefined,
    };
    return isNewcomer(row) ? [{ name: name || id, address, listed }] : [];
  });
}

const newWeightsOf = ({ rows }: Draft) =>
  rows.flatMap((row) => {
    const member = isNewcomer(row) ? undefined : reweighted(row);
    return member ? [{ id: member.id, weight: row.weight }] : [];
  });

/** Throws if the weights of the list cannot be given. */
function checkWeights({ rows }: Draft, hasWeights: boolean, admits: boolean) {
  const unclear = rows.find(
    ({ verdict, weight, member, decision }) =>
      verdict === 'several' && !decision && weight > 0 && weight !== member?.weight,
  );
  if (unclear)
    throw new Error(
      t('Several members may be {name}. Add the member number to change the weight.', {
        name: unclear.name,
      }),
    );
  if (hasWeights && !admits)
    throw new Error(
      t('You cannot give weights. Leave their column out, or ask for a vote on them.'),
    );
}

/** Questions come first and members last, or nobody would see the questions of a long list. */
function rankOf(row: Listed) {
  if (row.verdict === 'new') return row.notes ? 0 : 1;
  return row.verdict === 'member' && isRecognised(row) && !reweighted(row) ? 2 : -1;
}

function Preview({ draft, hasMailer }: { draft: Draft; hasMailer: boolean }) {
  const { list, rows, text, change, correct, decide } = draft;
  const count = rows.filter((row) => !isNewcomer(row) && row.decision !== 'new link').length;
  const suggested = rows
    .filter(({ verdict, name }) => verdict === 'no-name' && name)
    .map(({ place, name, address }) => [place, { name, address }] as const);
  return (
    <>
      {list && list.columns.length > 0 && (
        <Columns
          key={JSON.stringify(list.columns)}
          columns={list.columns}
          isSure={list.isSure}
          choose={(columns) => draft.isCurrent && change(text, columns)}
        />
      )}
      {list?.isSure && <Ignored columns={list.columns} />}
      <Questions marks={draft.marks} answers={draft.answers} answer={draft.answer} />
      {count > 0 && (
        <p class="small" role="status">
          {t(
            { one: '{count} line will be skipped.', other: '{count} lines will be skipped.' },
            { count },
          )}
        </p>
      )}
      {suggested.length > 0 && (
        <button type="button" onClick={() => correct(Object.fromEntries(suggested))}>
          {t('Take the missing names from the addresses')}
        </button>
      )}
      <Shortened
        items={[...rows].sort((a, b) => rankOf(a) - rankOf(b))}
        step={ROWS_STEP}
        more={t('Show more')}
      >
        {(shown) => (
          <ul class="list bare">
            {shown.map((row) => (
              <Row
                key={findingOf(row, row.place)}
                person={row}
                hasMailer={hasMailer}
                correct={(person) => correct({ [row.place]: person })}
                decide={(decision) => decide(row.place, decision)}
              />
            ))}
          </ul>
        )}
      </Shortened>
      {draft.notesRead.isNeeded && (
        <Tick {...draft.notesRead}>{t('I have read the notes, and invite these people.')}</Tick>
      )}
      {draft.skipsChecked.isNeeded && (
        <Tick {...draft.skipsChecked}>{t('I have checked the lines that will be skipped.')}</Tick>
      )}
    </>
  );
}

const Unchecked = ({ retry, ignore }: { retry: () => void; ignore: () => void }) => (
  <div class="stack tight" role="status">
    <p class="note warn">
      {t('We cannot compare email addresses just now. A member could be invited a second time.')}
    </p>
    <div class="row">
      <button type="button" onClick={retry}>
        {t('Try again')}
      </button>
      <button type="button" onClick={ignore}>
        {t('Compare only the names')}
      </button>
    </div>
  </div>
);

function Form({ begin }: { begin: () => void }) {
  const reader = useReader();
  const admits = may(reader, 'membership');
  const hasMailer = useMailer();
  const [terms, setTerms] = useState<Terms>({ status: admits ? 'active' : 'applicant' });
  const [ignoresMailer, setIgnoresMailer] = useState(false);
  const draft = useDraft();
  const guests = guestsOf(draft, terms);
  const newWeights = newWeightsOf(draft);
  const isUnchecked = draft.list?.isUnchecked && !ignoresMailer;
  const complete = draft.isCurrent && !isUnchecked && !draft.hasQuestions;
  const active = useCount({ status: 'active' }) ?? 0;
  const invite = async () => {
    if (
      isUnchecked ||
      (draft.isCurrent && (draft.hasQuestions || !draft.isAgreed)) ||
      draft.list?.isSure === false
    )
      throw new Error(t('Answer the question above first.'));
    if (draft.text.trim() && !complete)
      throw new Error(t('We are still checking who is already a member. Try again.'));
    if (guests.length + newWeights.length === 0)
      throw new Error(t('There is nobody to invite. Enter some names first.'));
    checkWeights(
      draft,
      newWeights.length > 0 || guests.some(({ listed }) => listed?.weight),
      admits,
    );
    for (const change of newWeights) await submitOnce('member.update', change);
    if (guests.length === 0) return;
    addToRound(reader.id, guests, terms);
    begin();
  };
  return (
    <>
      <Heading title={t('Invite people')}>
        {t('Paste a list from a spreadsheet or an email.')}
      </Heading>
      {!admits && <OnlyApplicants />}
      <div class="columns">
        <Step
          look="main big"
          label={
            complete && guests.length > 0
              ? inviteWords(guests.length, terms)
              : newWeights.length > 0
                ? t('Change the weights')
                : t('Invite')
          }
          run={invite}
        >
          <ListField text={draft.text} change={draft.change} />
          {draft.problem && <Failure problem={draft.problem} />}
          {isUnchecked && <Unchecked retry={draft.reload} ignore={() => setIgnoresMailer(true)} />}
          <Preview draft={draft} hasMailer={hasMailer === true} />
          <Options terms={terms} change={setTerms} admits={admits} />
          {hasMailer === false && (
            <p class="note warn">
              {t('Nobody is notified: this group sends no email. You hand over the links.')}
            </p>
          )}
          <p class="small">
            {t('Their names stay on the record for good. Their addresses never go there.')}{' '}
            {guests.some(({ listed }) => listed?.id) && t('Their member numbers stay there too.')}
          </p>
        </Step>
        <WhatHappens terms={terms} total={active + guests.filter(({ id }) => !id).length} />
      </div>
    </>
  );
}

function Inviting() {
  const { id } = useReader();
  const [isSending, setSending] = useState(() =>
    Boolean(storedRound(id)?.left.some(({ step }) => step !== 'by hand')),
  );
  if (isSending) return <Sending officer={id} done={() => setSending(false)} />;
  return (
    <>
      <div class="stack screen-only">
        <Form begin={() => setSending(true)} />
      </div>
      <EarlierLinks officer={id} />
    </>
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
