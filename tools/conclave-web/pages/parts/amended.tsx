// The changes that an attached amendment makes to the text of its main proposal.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { Diff } from './diff.tsx';
import { Loaded } from './parts.tsx';

/** Shows how an amendment changes the text. Shows nothing for other proposals. */
export function AmendedBy({ proposal: { effects, body } }: { proposal: Api.ProposalGetAnswer }) {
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
