// The offer to own a proposal jointly: its author makes it, and the other member answers.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { t, tx } from '../lib/language.tsx';
import type { Reader } from '../lib/reader.ts';
import { Act } from './act.tsx';
import { MemberPicker } from './member_picker.tsx';
import { Name } from './person.tsx';

export function Sharing({ proposal, reader }: { proposal: Api.Proposal; reader: Reader }) {
  const [to, setTo] = useState('');
  const { id, author, co_owner, offered_to, stage, attachment } = proposal;
  const isAsked = offered_to !== undefined && offered_to === reader.id;
  const isOpen =
    reader.bound && !co_owner && !attachment && ['submitted', 'revision'].includes(stage);
  if (!isOpen || !(isAsked || (author && author === reader.id))) return null;
  const rule = <p>{t('Both owners can revise and withdraw it, and neither reviews it.')}</p>;
  const offer = () => {
    if (!to) throw new Error(t('Choose a member first.'));
    return { kind: 'proposal.share' as const, body: { id, to } };
  };
  return (
    <details open={Boolean(offered_to)}>
      <summary>{t('Joint ownership')}</summary>
      {offered_to ? (
        <div class="stack tight" key="answer">
          <p>{tx('{name} is asked to be its second owner.', { name: <Name id={offered_to} /> })}</p>
          {isAsked && (
            <Act
              label={t('Accept the offer')}
              command={() => ({ kind: 'proposal.join', body: { id } })}
            >
              {rule}
            </Act>
          )}
          <Act
            label={isAsked ? t('Decline the offer') : t('Take the offer back')}
            command={() => ({ kind: 'proposal.decline', body: { id } })}
          >
            <p>{t('The proposal keeps its one owner.')}</p>
          </Act>
        </div>
      ) : (
        <div class="stack tight">
          <MemberPicker label={t('Second owner')} value={to} change={setTo} />
          <Act key={to} label={t('Make the offer')} command={offer}>
            {rule}
          </Act>
        </div>
      )}
    </details>
  );
}
