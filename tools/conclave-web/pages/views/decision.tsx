// A decision as a record: its outcome and date, the count, whether it is in force, and all votes.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { useCloseProofs } from '../lib/own_proofs.ts';
import { urlOf } from '../lib/root.ts';
import { isInForce, isSubsidiary, isUnenacted } from '../lib/tally.ts';
import { fullTime } from '../lib/time.tsx';
import { Carried } from '../parts/carried.tsx';
import { Decided, Ended } from '../parts/decided.tsx';
import { Extend } from '../parts/extend.tsx';
import { Opened, Trustees } from '../parts/hidden_lazy.tsx';
import { Icon } from '../parts/icon.tsx';
import { DecisionLink, ProposalLink } from '../parts/links.tsx';
import { Listed } from '../parts/listed.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { Fact, Facts, Heading, Loaded, Section } from '../parts/parts.tsx';
import { RuleOf } from '../parts/poll_rules.tsx';
import { proposalsOf, ProposalTalk } from '../parts/proposal_talk.tsx';
import { AboutQuestion } from '../parts/question.tsx';
import { RollChanges } from '../parts/roll_changes.tsx';
import { PollRestored } from '../parts/restored.tsx';
import { Share } from '../parts/share.tsx';
import { Statement } from '../parts/statement.tsx';
import { TallyOf } from '../parts/tally.tsx';
import { Thread } from '../parts/thread.tsx';
import { Ballots } from '../parts/voters.tsx';
import { AboutOptions, Withdrawn } from '../parts/withdraw.tsx';
import { textsOfQuestion, Withhold } from '../parts/withhold.tsx';

type Props = { decision: Api.Decision; poll: Api.Poll };

/** Shows whether the decision is in force, or why it is not. */
function Standing({ decision }: { decision: Api.Decision }) {
  const { superseded_by: later, replaced_by: replaced, upheld_by: upheld } = decision;
  const since = decision.tally.words?.since;
  return (
    <Fact icon="check" title={isInForce(decision) ? t('In force') : t('Not in force')}>
      {since && isInForce(decision) && (
        <small>{t('Since {time}.', { time: fullTime(Number(since)) })}</small>
      )}
      {isUnenacted(decision) && <small>{t('It has not been enacted.')}</small>}
      {replaced && (
        <small>
          {tx('The proposal {link} has replaced it.', { link: <ProposalLink id={replaced} /> })}
        </small>
      )}
      {later && (
        <small>
          {tx('The decision {link} has replaced it.', { link: <DecisionLink id={later} /> })}
        </small>
      )}
      {upheld.length > 0 && (
        <small>
          {tx(
            {
              one: '{count} later vote failed to change it: {links}',
              other: '{count} later votes failed to change it: {links}',
            },
            {
              count: upheld.length,
              links: (
                <Listed
                  items={upheld.map((id) => (
                    <DecisionLink id={id} />
                  ))}
                />
              ),
            },
          )}
        </small>
      )}
      {['no_quorum', 'not_opened'].includes(decision.outcome) && (
        <small>{t('The question can be put to the vote again.')}</small>
      )}
    </Fact>
  );
}

function Circumstances({ decision, poll }: Props) {
  const { constitution: version, roll_changes: changes, words } = decision;
  const opened = fullTime(Number(poll.opened_at));
  return (
    <Facts>
      {!isSubsidiary(decision.tally) && <Standing decision={decision} />}
      <Fact icon="calendar" title={t('When')}>
        {poll.imported ? (
          <small>{t('Imported on {date}', { date: opened })}</small>
        ) : (
          <>
            <small>{t('The vote opened on {time}.', { time: opened })}</small>
            <small>
              <Ended poll={poll} />
            </small>
          </>
        )}
        <Extend poll={poll} />
      </Fact>
      {poll.hidden && (
        <Fact
          icon="lock"
          title={poll.hidden.mode === 'secret' ? t('Secret##a vote') : t('Sealed##a vote')}
        />
      )}
      <Fact icon="people" title={t('Who could vote')}>
        {words?.voters.map((line) => (
          <small>{line}</small>
        ))}
        {version && (
          <small>
            <a href={`/rules?version=${version}`}>
              {t('Under version {version} of the constitution', { version: Number(version) })}
            </a>
          </small>
        )}
      </Fact>
      <RollChanges changes={changes} />
    </Facts>
  );
}

/** Unfolds the tables of the count for printing. */
function useUnfolding() {
  useEffect(() => {
    const unfold = () => {
      for (const each of document.querySelectorAll<HTMLDetailsElement>('details.printed'))
        each.open = true;
    };
    addEventListener('beforeprint', unfold);
    return () => removeEventListener('beforeprint', unfold);
  }, []);
}

function Minutes({ decision, poll }: Props) {
  const { question, outcome, time, reason, words } = decision;
  const tally = {
    ...decision.tally,
    verdict: { ...decision.tally.verdict, outcome },
    words: decision.tally.words && { ...decision.tally.words, ...words },
  };
  const proposals = proposalsOf([tally]);
  const part = { ...poll, questions: poll.questions.filter((each) => each.question === question) };
  useUnfolding();
  useCloseProofs([decision]);
  return (
    <>
      <Decided tally={tally} time={time} title={tally.title} decision={decision} />
      {words?.kind && <p class="note warn">{words.kind}</p>}
      <PollRestored poll={poll.id} words={words} />
      <div class="beside">
        <div class="stack wide">
          {reason && <p>{tx('Why it was cancelled: {reason}', { reason })}</p>}
          <Statement poll={poll} question={question} />
          {poll.description && <Markdown text={poll.description} level={2} isProse />}
          {(proposals.length > 0 || tally.supersedes) && (
            <Section
              title={
                outcome === 'passed' && tally.proposal && !tally.unenacted
                  ? t('What we adopted')
                  : t('What was proposed')
              }
            >
              <AboutQuestion question={tally} isWhole />
            </Section>
          )}
          <Section title={t('How the votes fell')}>
            <TallyOf tally={tally} open={false} hasOutcome={false} />
            {poll.hidden && <Opened poll={poll} question={question} />}
            <Withdrawn poll={part} />
            <AboutOptions poll={part} />
            <Carried from={decision} />
          </Section>
        </div>
        <div class="stack wide aside">
          <Section title={t('On the record')}>
            <Circumstances decision={decision} poll={poll} />
            <div class="row">
              <button onClick={() => print()}>
                <Icon name="print" />
                {t('Print or save as PDF')}
              </button>
              <Share title={tally.title} />
              <Withhold
                texts={[...textsOfQuestion(tally), decision.reason, decision.statement?.text]}
              />
            </div>
            <p class="small screen-only">
              <a href={`/${pathOf('polls', poll.id)}`}>{t('The whole vote, with your ballot')}</a>
            </p>
            <p class="small print-only">{urlOf(`/${pathOf('decisions', poll.id, question)}`)}</p>
          </Section>
          <Section title={tally.straw ? t('How is this vote counted?') : t('How this was decided')}>
            <RuleOf question={tally} />
            {poll.hidden && <Trustees poll={poll} />}
          </Section>
        </div>
        <div class="stack wide">
          <Ballots poll={part} />
          <div class="stack wide screen-only">
            {proposals.map((each) => (
              <ProposalTalk key={each.id} {...each} isNamed={proposals.length > 1} />
            ))}
            <Thread on={`decision/${poll.id}/${question}`} title={t('Comments on this decision')} />
          </div>
        </div>
      </div>
    </>
  );
}

export function Decision({ poll, question }: { poll: string; question: string }) {
  const answer = useAnswer(
    'decisions/{poll}/{question}',
    { poll, question },
    (event) => event.type === 'poll.closed' || event.type === 'proposal.enacted',
  );
  const whole = useAnswer('polls/{id}', { id: poll }, (event) => event.poll === poll);
  if (answer.value && whole.value?.closed_at)
    return <Minutes decision={answer.value} poll={whole.value} />;
  return (
    <>
      <Heading title={t('Decision')} />
      <Loaded from={answer}>{() => <Loaded from={whole}>{() => null}</Loaded>}</Loaded>
    </>
  );
}
