// The line below a title that keeps it from misleading: "As amended", or whom a vote is about.
import type * as Api from 'conclave-client/answers.ts';
import { t, tx } from '../lib/language.tsx';
import { useFields } from '../lib/pages.ts';
import { Name } from './person.tsx';
import { Quoting } from './quoting.tsx';
import { Title } from './subject.tsx';

export const TallyNotes = ({ tally }: { tally?: Api.Tally }) =>
  tally?.words?.notes && (
    <small class="notes">
      <Quoting text={tally.words.notes} />
    </small>
  );

/** The fields of a poll, a proposal or a to-do item that `Notes` needs. */
export const NOTED = ['amended', 'about'] as const;

/** Like TallyNotes, for the items of lists that are loaded without words. */
export function Notes({ of }: { of: Api.Matter }) {
  return (
    <>
      {of.about && (
        <small class="notes">{tx('About {name}', { name: <Name id={of.about} /> })}</small>
      )}
      {of.amended && <small class="notes">{t('As amended')}</small>}
    </>
  );
}

/** Shows the date and the author that the importer of a proposal or a decision has stated. */
export function Imported({ of }: { of: Api.Proposal | Api.Decision }) {
  if (!of.imported) return null;
  const date = of.imported.date && <bdi>{of.imported.date}</bdi>;
  const name = of.imported.author && <bdi>{of.imported.author}</bdi>;
  return (
    <>
      {date && (
        <small class="notes">
          {'outcome' in of
            ? tx('Imported as decided on {date}', { date })
            : tx('Imported as written on {date}', { date })}
        </small>
      )}
      {name && <small class="notes">{tx('Imported as written by {name}', { name })}</small>}
      {!date && !name && <small class="notes">{t('Imported without a date or an author')}</small>}
    </>
  );
}

/** Names the motion that an open subject such as "poll/ID" would amend. Rows share a request. */
export function WouldAmend({ on }: { on: string }) {
  const attachment = useFields(
    'proposals',
    { underway: true, recent: true, limit: 100 },
    ['id', 'poll', 'attachment'],
    ({ type }) => type.startsWith('proposal.'),
  ).value?.items.find(
    ({ id, poll }) => on === `proposal/${id}` || on === `poll/${poll ?? ''}`,
  )?.attachment;
  if (attachment?.kind !== 'amendment') return null;
  const title = <Title on={`proposal/${attachment.main}`} />;
  return <small class="notes">{tx('Amendment to “{title}”', { title })}</small>;
}
