// What the managers and the author of a proposal can do by hand, under a constitution.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { aboutMember } from '../lib/people.ts';
import { isAmong, isManager, isOwner, type Reader } from '../lib/reader.ts';
import { onward } from '../lib/routes.ts';
import { nameWords } from '../lib/steps.ts';
import { Act } from './act.tsx';
import { Input } from './input.tsx';
import { MemberPicker } from './member_picker.tsx';

const UNDECIDED = ['submitted', 'revision', 'voting'];
const GONE = ['retired', 'revoked', 'historic'];

type Props = { proposal: Api.Proposal; step: Api.Step; reason: string };

const authorRepeats = ({ stuck, repeats }: Api.Step) =>
  repeats !== undefined &&
  (stuck === 'absent' ||
    stuck === 'no_poll' ||
    ((stuck === 'no_quorum' || stuck === 'tied') && Number(repeats) > 0));

function needed(reason: string) {
  if (reason === '') throw new Error(t('Enter the reason first.'));
  return reason;
}

const Repeat = ({ proposal: { id }, step, reason }: Props) => (
  <Act
    label={
      step.stuck === 'absent'
        ? t('Ask for the next call')
        : step.kind === 'vote'
          ? t('Repeat the vote')
          : t('Repeat the step')
    }
    main
    command={() => ({ kind: 'proposal.repeat', body: { id, reason: reason || undefined } })}
  >
    <p>
      <strong>{tx('The step {step} begins anew.', { step: nameWords(step.name) })}</strong>{' '}
      {step.stuck === 'absent' && (
        <>
          {t('Its vote runs its full time, and absent members count half as much as before.')}{' '}
          {t('All members get a notice of it.')}
        </>
      )}
    </p>
  </Act>
);

const Resume = ({ proposal: { id }, reason }: Props) => (
  <Act
    label={t('Start it again')}
    main
    command={() => ({ kind: 'proposal.repeat', body: { id, reason: reason || undefined } })}
  >
    <p>
      <strong>{t('The proposal begins anew at its first step.')}</strong>{' '}
      {t('Earlier reviews and votes no longer count.')}
    </p>
  </Act>
);

function EndWork({ proposal: { id, track }, step, reason }: Props) {
  const { value } = useAnswer('tracks/{id}', { id: track, version: step.version });
  if (!value) return null;
  const next = onward(value.track.steps, Number(step.number) - 1);
  const to = value.track.steps.find((_, at) => at === next)?.name ?? 'done';
  return (
    <Act
      label={t('End this step')}
      command={() => ({ kind: 'proposal.move', body: { id, to, why: needed(reason) } })}
    >
      <p>
        <strong>
          {to === 'done'
            ? t('This was the last step.')
            : tx('The step {step} begins.', { step: nameWords(to) })}
        </strong>{' '}
        {t('All members get a notice of it.')}
      </p>
    </Act>
  );
}

/** Shows the form that replaces an author, if the author has left. */
function Transfer({ proposal: { id, author } }: Props) {
  const [to, setTo] = useState('');
  const { value } = useAnswer('members/{id}', { id: author }, aboutMember(author));
  if (!value || !GONE.includes(value.status)) return null;
  return (
    <>
      <MemberPicker
        label={t('New author')}
        help={t('The author has left. Type a part of a name.')}
        value={to}
        change={setTo}
      />
      <Act
        key={to}
        label={t('Replace the author')}
        command={() => {
          if (!to) throw new Error(t('Choose a member first.'));
          return { kind: 'proposal.transfer', body: { id, to } };
        }}
      >
        <p>{t('All members get a notice of it.')}</p>
      </Act>
    </>
  );
}

const Reject = ({ proposal: { id }, reason }: Props) => (
  <Act
    label={t('Reject the proposal')}
    danger
    command={() => ({ kind: 'proposal.reject', body: { id, reason: needed(reason) } })}
  >
    <p>
      <strong>{t('The proposal ends for good, and so does its open vote.')}</strong>{' '}
      {t('All members get a notice with your name and your reason.')}
    </p>
  </Act>
);

export function Managing({ proposal, reader }: { proposal: Api.Proposal; reader: Reader }) {
  const [typed, setTyped] = useState('');
  const { step, stage } = proposal;
  if (!step?.managers) return null;
  const manages = isManager(reader, proposal);
  const isActive = step.state === 'active';
  const repeats =
    isActive &&
    ((manages && step.stuck !== null) || (isOwner(reader, proposal) && authorRepeats(step)));
  const resumes = step.state === 'postponed' && (manages || isOwner(reader, proposal));
  if (!repeats && !resumes && !(manages && (isActive || step.state === 'returned'))) return null;
  const isNeeded = repeats || resumes || step.kind === 'work' || step.stuck !== null;
  const props = { proposal, step, reason: typed.trim() };
  return (
    <details id="manage" open={isNeeded}>
      <summary>{isAmong(reader, step.managers) ? t('For managers') : t('For its author')}</summary>
      <div class="stack tight">
        <Input label={t('Reason')} value={typed} change={setTyped} maxlength={200} />
        <div class="stack" key={`${typed} ${step.since}`}>
          {repeats && <Repeat {...props} />}
          {resumes && <Resume {...props} />}
          {manages && isActive && step.kind === 'work' && <EndWork {...props} />}
          {manages && UNDECIDED.includes(stage) && <Reject {...props} />}
        </div>
        {manages && <Transfer {...props} />}
      </div>
    </details>
  );
}
