// The line below the title of an amendment that names the amended motion.
import type * as Api from 'conclave-client/answers.ts';
import { tx } from '../lib/language.tsx';
import { useFields } from '../lib/pages.ts';
import { Title } from './subject.tsx';

const Line = ({ main }: { main?: string }) =>
  main && (
    <small>{tx('Amendment to “{title}”', { title: <Title on={`proposal/${main}`} /> })}</small>
  );

export const Amends = ({ tally }: { tally?: Api.Tally }) => (
  <Line main={tally?.effects?.at(0)?.['proposal.amend']?.id} />
);

/** Like Amends, for an open subject such as "poll/ID". All rows of a list share one request. */
export function WouldAmend({ on }: { on: string }) {
  const attachment = useFields(
    'proposals',
    { underway: true, recent: true, limit: 100 },
    ['id', 'poll', 'attachment'],
    ({ type }) => type.startsWith('proposal.'),
  ).value?.items.find(
    ({ id, poll }) => on === `proposal/${id}` || on === `poll/${poll ?? ''}`,
  )?.attachment;
  return attachment?.kind === 'amendment' && <Line main={attachment.main} />;
}
