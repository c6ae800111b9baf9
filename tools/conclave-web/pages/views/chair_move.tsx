// Moves a proposal to a step of its track.
import type * as Api from 'conclave-client/answers.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { navigate } from '../lib/router.ts';
import { nameWords } from '../lib/steps.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Choices, type Offer } from '../parts/choices.tsx';
import { Input } from '../parts/input.tsx';
import { Heading, Loaded, Section } from '../parts/parts.tsx';
import { StartVote } from '../parts/proposal_status.tsx';

function Move({
  proposal,
  track,
  first,
}: {
  proposal: Api.Proposal;
  track: Api.Track;
  first: string;
}) {
  const [to, setTo] = useState(first);
  const [why, setWhy] = useState('');
  const steps: Offer[] = [
    ...track.track.steps.map(({ name }, i): Offer => [
      name,
      nameWords(name),
      track.words?.steps[i],
    ]),
    ['done', t('The end'), t('Nothing more happens by itself.')],
  ];
  const target = track.track.steps.find((each) => each.name === to);
  const command = (): Command<'proposal.move'> => {
    if (!to) throw new Error(t('Choose a step first.'));
    if (!why.trim()) throw new Error(t('Enter the reason first.'));
    return { kind: 'proposal.move', body: { id: proposal.id, to, why: why.trim() } };
  };
  return (
    <div class="narrow">
      <Section title={t('Where to?')}>
        <Choices
          name="to"
          label={t('Where to?')}
          choices={steps}
          value={to}
          choose={setTo}
          isList
        />
        <Input
          as="textarea"
          label={t('Reason')}
          help={t('It stands in the history of the proposal.')}
          value={why}
          change={setWhy}
        />
        <Act
          key={`${to} ${why}`}
          label={target?.kind === 'vote' ? t('Start the vote') : t('Move the proposal')}
          main
          command={command}
          onDone={() => navigate(`/${pathOf('proposals', proposal.id)}`)}
        >
          <p>
            <strong>
              {to === 'done'
                ? t('This was the last step.')
                : tx('The step {step} begins anew.', { step: nameWords(to) })}
            </strong>{' '}
            {target?.kind === 'vote' &&
              t('A new vote opens at once, for everybody who is a member now.')}
            {target?.kind === 'review' &&
              t('Reviews that were given in this step before do not count any more.')}
          </p>
        </Act>
      </Section>
    </div>
  );
}

export function MoveProposal({ id, search }: { id: string; search: URLSearchParams }) {
  const answer = useAnswer('proposals/{id}', { id }, (event) => event.proposal === id);
  const { track, step } = answer.value ?? {};
  const tracks = useAnswer(step ? 'tracks/{id}' : null, { id: track, version: step?.version });
  return (
    <>
      <Heading title={t('Move to another step')}>
        {answer.value && <bdi>{answer.value.title}</bdi>}
      </Heading>
      <p>
        <a href={`/${pathOf('proposals', id)}`}>{t('Read the proposal')}</a>
      </p>
      <ChairsOnly>
        <Loaded from={answer}>
          {(proposal) =>
            proposal.step === null ? (
              <p class="row">
                {t('This proposal has no steps.')} <StartVote id={id} />
              </p>
            ) : proposal.stage === 'voting' && proposal.poll ? (
              <p class="note">
                {t('It is being voted on.')}{' '}
                <a href={`/chair/${pathOf('polls', proposal.poll)}`}>
                  {t('Close or cancel the vote first.')}
                </a>
              </p>
            ) : (
              <>
                <p role="status">
                  {tx('Now in the step {step}.', { step: nameWords(proposal.step.name) })}
                </p>
                <Loaded from={tracks}>
                  {(found) => (
                    <Move
                      key={proposal.step?.name}
                      proposal={proposal}
                      track={found}
                      first={search.get('to') ?? ''}
                    />
                  )}
                </Loaded>
              </>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
