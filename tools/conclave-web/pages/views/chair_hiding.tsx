// The choice, in the form for a new poll, of who sees the answers. It offers only what the cluster
// accepts (docs/reference/HIDDEN.md), and says why something is missing.
import type * as Api from 'conclave-client/answers.ts';
import type { Roll } from '../lib/poll_preview.ts';
import { t } from '../lib/language.tsx';
import { exactLength } from '../lib/time.tsx';
import { Choices, type Offer } from '../parts/choices.tsx';
import { Choice } from '../parts/input.tsx';
import { OneOperator } from '../parts/trustees.tsx';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const SECOND_ROUNDS_MS = [HOUR_MS / 6, HOUR_MS, DAY_MS, 3 * DAY_MS, 7 * DAY_MS];
// As in include/conclave/limits.h
const HIDDEN_ROLL = 10_000;
const SECRET_MIN = 3;
const SECRET_CELLS = 128;
const SECRET_RANKED = 30;
const SECRET_RANKED_ROLL = 400;

export type Hiding = 'open' | 'sealed' | 'revised' | 'secret';
/** What the author has chosen. Drafts of earlier releases have neither field. */
export type HidingDraft = { hiding?: Hiding; secondMs?: number };
/** What decides which choices can work. `options` is their number. */
export type Planned = {
  questions: { policy: Api.PolicyMap; options: number }[];
  roll: Roll | undefined;
  hasDelegates: boolean;
};

const isRanking = ({ method }: Api.PolicyMap) => method === 'ranked' || method === 'stv';

/** Returns the encrypted bits that the answer to a question takes in a secret ballot. */
function cellsOf({ policy, options }: Planned['questions'][number]) {
  if (isRanking(policy)) return 0;
  if (policy.method !== 'score') return 1 + (policy.method === 'yesno' ? 2 : options);
  const digits = (Number(policy.max) - Number(policy.min)).toString(2).length;
  return 1 + digits * Math.max(1, options);
}

/** Returns why the poll can be neither sealed nor secret, or ''. */
function againstHiding({ questions, roll }: Planned) {
  if (roll && roll.heads > HIDDEN_ROLL) return t('It has too many voters.');
  return questions.some(({ policy }) => policy.early_close)
    ? t('Its rule closes it as soon as the result is certain.')
    : '';
}

/** Returns why the poll cannot be secret, or ''. */
function againstSecret({ questions, roll, hasDelegates }: Planned) {
  const rankings = questions.filter(({ policy }) => isRanking(policy));
  const namesVoters = ({ veto, experts, rationale, by }: Api.PolicyMap) =>
    veto ?? experts ?? (rationale.mode === 'required' || by === 'required');
  if (questions.some(({ policy }) => namesVoters(policy)))
    return t('Its rule needs to know who answered what, for a veto, a review or a reason.');
  if (hasDelegates) return t('Members can let others vote for them.');
  if (roll && roll.heads < SECRET_MIN) return t('It has fewer than three voters.');
  if (roll?.isEven === false) return t('Its voters have different weights.');
  if (rankings.length > 0 && roll && roll.heads > SECRET_RANKED_ROLL)
    return t('It has too many voters.');
  const isTooLarge =
    rankings.length > 1 ||
    rankings.some(({ policy, options }) => options + Number(policy.none ?? 0) > SECRET_RANKED) ||
    questions.reduce((sum, question) => sum + cellsOf(question), 0) > SECRET_CELLS;
  return isTooLarge ? t('It has too many questions or options.') : '';
}

/** Returns the choices that the rules allow, the most open one first. */
function allowedBy({ questions }: Planned): Hiding[] {
  const modes = questions.map(({ policy }) => policy.hidden);
  if (modes.includes('secret')) return ['secret'];
  return [...(modes.includes('sealed') ? [] : (['open'] as const)), 'sealed', 'revised', 'secret'];
}

/** Returns the choice in force, and a function that says why a choice cannot work, or ''. */
function planOf({ hiding = 'open' }: HidingDraft, planned: Planned, trustees: Api.Trustee[]) {
  const allowed = allowedBy(planned);
  const obstacleOf = (choice: Hiding) => {
    if (choice === 'open') return '';
    if (trustees.length === 0) return t('We have no trustees to keep its key.');
    return againstHiding(planned) || (choice === 'secret' ? againstSecret(planned) : '');
  };
  return { allowed, chosen: allowed.includes(hiding) ? hiding : allowed[0], obstacleOf };
}

/** Returns the fields of poll.open. Throws an Error instead of opening a less hidden poll. */
export function hidingFields(draft: HidingDraft, planned: Planned, trustees: Api.Trustee[]) {
  const { chosen, obstacleOf } = planOf(draft, planned, trustees);
  if (obstacleOf(chosen))
    throw new Error(`${t('Choose who sees the answers first.')} ${obstacleOf(chosen)}`);
  if (chosen === 'open') return {};
  return chosen === 'revised'
    ? { hidden: 'sealed' as const, second: { for_ms: draft.secondMs ?? DAY_MS } }
    : { hidden: chosen };
}

const offers = (): Offer<Hiding>[] => [
  [
    'open',
    t('Open##a vote whose answers are public'),
    t('Everybody sees each answer at once, with the name.'),
  ],
  [
    'sealed',
    t('Sealed##a vote'),
    t('Answers are hidden until the close, and then shown with names.'),
  ],
  [
    'revised',
    t('Sealed, with one revision'),
    t('Voters then see all answers, and can change theirs in a second round.'),
  ],
  ['secret', t('Secret##a vote'), t('Only the count is ever shown, never who answered what.')],
];

export function HidingChoice({
  draft,
  change,
  planned,
  trustees,
}: {
  draft: HidingDraft;
  change: (more: HidingDraft) => void;
  planned: Planned;
  trustees: Api.Trustee[];
}) {
  const { allowed, chosen, obstacleOf } = planOf(draft, planned, trustees);
  const missing = obstacleOf('sealed')
    ? `${t('This vote cannot be sealed or secret.')} ${obstacleOf('sealed')}`
    : obstacleOf('secret') && `${t('This vote cannot be secret.')} ${obstacleOf('secret')}`;
  return (
    <fieldset>
      <legend>{t('Who sees the answers')}</legend>
      <Choices
        isList
        name="hiding"
        label={t('Who sees the answers')}
        choices={offers().filter(([choice]) => allowed.includes(choice) && !obstacleOf(choice))}
        value={chosen}
        choose={(hiding) => change({ hiding })}
      />
      <p class={obstacleOf(chosen) ? 'wrong' : 'help'} role="status">
        {allowed[0] !== 'open' && t('The rule that you chose demands hidden answers.')} {missing}{' '}
        {chosen !== 'open' && <OneOperator trustees={trustees} />}
      </p>
      {chosen === 'revised' && (
        <Choice
          label={t('Length of the second round')}
          value={String(draft.secondMs ?? DAY_MS)}
          change={(ms) => change({ secondMs: Number(ms) })}
          options={SECOND_ROUNDS_MS.map((ms) => [String(ms), exactLength(ms)])}
        />
      )}
    </fieldset>
  );
}
