// The changes that an attached amendment makes to its main proposal.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { Diff } from './diff.tsx';
import { Input } from './input.tsx';
import { Loaded } from './parts.tsx';

/** Returns the title that an amendment gives its main proposal, or else ''. */
export const newTitleOf = ({ effects }: Api.Proposal) =>
  effects.at(0)?.['proposal.amend']?.title ?? '';

export function NewTitle({ proposal }: { proposal: Api.Proposal }) {
  const title = newTitleOf(proposal);
  if (title === '') return null;
  return <p>{tx('The title becomes “{title}”.', { title: <bdi>{title}</bdi> })}</p>;
}

type TitleProps = { value: string; change: (title: string) => void; wrong?: string };

/** Asks the author of an amendment for the title of the amended proposal. */
export const MainTitle = (props: TitleProps) => (
  <Input
    label={t('The title as it should be')}
    help={t('Change the title of the proposal if it no longer fits your text.')}
    {...props}
  />
);

/** Shows how an amendment changes the title and the text. Shows nothing for other proposals. */
export function AmendedBy({ proposal }: { proposal: Api.ProposalGetAnswer }) {
  const { effects, body } = proposal;
  // The effect names the amended revision. Voters sign the effect, so the page relies on it.
  const amends = effects.at(0)?.['proposal.amend'];
  const before = useAnswer(amends ? 'proposals/{id}' : null, {
    id: amends?.id ?? '',
    revision: amends?.revision,
  });
  return (
    amends && (
      <div class="stack tight">
        <p>
          <b>{t('What it changes')}</b>
        </p>
        <NewTitle proposal={proposal} />
        <Loaded from={before}>
          {(main) => <Diff before={main.body ?? ''} after={body ?? ''} />}
        </Loaded>
      </div>
    )
  );
}

/** Like AmendedBy, for a proposal whose text is not loaded yet. */
export function Amended({ id, revision }: { id: string; revision: string }) {
  const proposal = useAnswer('proposals/{id}', { id, revision });
  return <Loaded from={proposal}>{(found) => <AmendedBy proposal={found} />}</Loaded>;
}
