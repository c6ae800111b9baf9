// A decision: its outcome with the arithmetic, whether it is still in force, and all votes.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { plural } from '../lib/numbers.ts';
import { isInForce, isUnenacted } from '../lib/tally.ts';
import { Time } from '../lib/time.tsx';
import { useTitle } from '../lib/title.ts';
import { Carried } from '../parts/carried.tsx';
import { Loaded, Section } from '../parts/parts.tsx';
import { AboutQuestion } from '../parts/question.tsx';
import { TallyOf } from '../parts/tally.tsx';
import { Thread } from '../parts/thread.tsx';
import { Ballots, Missing } from '../parts/voters.tsx';

const DecisionLink = ({ id }: { id: string }) => (
  <a href={`/${pathOf('decisions', ...id.split('/'))}`}>{id}</a>
);

/** Shows whether the decision is in force, or why it is not. */
function Standing({ decision }: { decision: Api.Decision }) {
  const { superseded_by: later, replaced_by: replaced, upheld_by: upheld, outcome } = decision;
  return (
    <>
      {isInForce(decision) && <p>This decision is in force.</p>}
      {isUnenacted(decision) && <p>It is not in force, because it has not been enacted.</p>}
      {replaced && (
        <p>
          Proposal <a href={`/${pathOf('proposals', replaced)}`}>{replaced}</a> has replaced it
          {later && (
            <>
              , by the vote <DecisionLink id={later} />
            </>
          )}
          .
        </p>
      )}
      {later && !replaced && (
        <p>
          It was superseded by <DecisionLink id={later} />.
        </p>
      )}
      {upheld.length > 0 && (
        <p>
          It was upheld: {plural(upheld.length, 'later vote')} failed to change it (
          {upheld.map((id, i) => (
            <>
              {i > 0 && ', '}
              <DecisionLink id={id} />
            </>
          ))}
          ).
        </p>
      )}
      {outcome === 'no_quorum' && (
        <p>Nothing was decided, so the question can be put to the vote again.</p>
      )}
    </>
  );
}

const CHANGES: Record<string, string> = {
  weight: 'got another weight',
  classes: 'got other groups',
  roles: 'got other groups (chair or expert)',
  revoked: 'lost the key',
  active: 'became active',
};

const RollChanges = ({ changes }: { changes: Api.Decision['roll_changes'] }) =>
  changes.length > 0 && (
    <Section title="Changes during the vote">
      <p>
        These members changed while the poll was open. The roll stayed as it was at the beginning.
      </p>
      <ul>
        {changes.map(({ member, what }) => (
          <li>
            <a href={`/${pathOf('members', member)}`}>{member}</a>{' '}
            {CHANGES[what] ?? `became ${what}`}
          </li>
        ))}
      </ul>
    </Section>
  );

export function Decision({ poll, question }: { poll: string; question: string }) {
  const answer = useAnswer(
    'decisions/{poll}/{question}',
    { poll, question },
    (event) => event.type === 'poll.closed' || event.type === 'proposal.enacted',
  );
  const whole = useAnswer('polls/{id}', { id: poll });
  const title = answer.value?.tally.title ?? `Decision ${poll}/${question}`;
  useTitle(title);
  return (
    <>
      <h1 tabindex={-1}>{title}</h1>
      <Loaded from={answer}>
        {(decision) => {
          const { outcome, tally, time, reason, words } = decision;
          return (
            <>
              <p class="row">
                <span class="quiet">
                  Decided <Time at={time} />
                </span>
                <a href={`/${pathOf('polls', poll)}`}>The whole poll</a>
              </p>
              {words?.kind && <p class="note warn">{words.kind}</p>}
              <div class="columns">
                <div class="stack">
                  <Section title="Result">
                    <TallyOf
                      tally={{
                        ...tally,
                        verdict: { ...tally.verdict, outcome },
                        words: tally.words && { ...tally.words, ...words },
                      }}
                      open={false}
                    />
                    {reason && <p>Why it was cancelled: {reason}</p>}
                    {words?.closed_early && <p>{words?.closed_early}</p>}
                    <Carried from={decision} />
                    <Standing decision={decision} />
                  </Section>
                  {whole.value && (
                    <Ballots
                      poll={{
                        ...whole.value,
                        questions: whole.value.questions.filter(
                          ({ question: id }) => id === question,
                        ),
                      }}
                    />
                  )}
                </div>
                <div class="stack">
                  <Section title="Question and rule">
                    <AboutQuestion question={tally} />
                    {whole.value && <Missing poll={whole.value} />}
                  </Section>
                  <Section title="Who could vote">
                    <ul>
                      {words?.voters.map((line) => (
                        <li>{line}</li>
                      ))}
                    </ul>
                    {decision.constitution && (
                      <p>
                        <a href={`/constitution?version=${decision.constitution}`}>
                          Under version {decision.constitution} of the constitution
                        </a>
                      </p>
                    )}
                  </Section>
                  <RollChanges changes={decision.roll_changes} />
                </div>
              </div>
              <Thread on={`decision/${poll}/${question}`} />
            </>
          );
        }}
      </Loaded>
    </>
  );
}
