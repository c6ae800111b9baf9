// The part of the form for a poll in which a chair enters the options of a question.
import type * as Api from '../lib/answers.d.ts';
import { idFrom } from '../lib/people.ts';
import { Input } from '../parts/input.tsx';

/** The form's values for the options of a question. `options` has one option per line. */
export type Options = { options: string; winners: string; none: string; isFixed: boolean };

export const NO_OPTIONS: Options = { options: '', winners: '1', none: '', isFixed: false };

const RESERVED = ['none', 'abstain'];

/** Returns true if a question with this policy needs options. With scores, it may have some. */
export const needsOptions = (policy?: Api.PolicyMap) =>
  ['approval', 'ranked', 'stv'].includes(policy?.method ?? '');

/** Returns true if voters can prefer none of the options. */
const hasNone = ({ method, none }: Api.PolicyMap) =>
  method === 'approval' || method === 'score' || (method === 'ranked' && none);

/**
 * Parses the options, one a line. A line with the id of an open proposal becomes an option about
 * it. Equal ids get a number.
 */
export function optionsOf(
  text: string,
  proposals: Api.Proposal[],
): { id: string; title?: string; proposal?: string }[] {
  const options: { id: string; title?: string; proposal?: string }[] = [];
  for (const line of text
    .split('\n')
    .map((each) => each.trim())
    .filter(Boolean)) {
    const word = proposals.some(({ id }) => id === line)
      ? line
      : idFrom(line).slice(0, 40) || 'option';
    const isTaken = RESERVED.includes(word) || options.some(({ id }) => id === word);
    options.push({
      id: isTaken ? `${word}-${options.length + 1}` : word,
      ...(word === line && proposals.some(({ id }) => id === line)
        ? { proposal: line }
        : { title: line }),
    });
  }
  return options;
}

/**
 * Returns the fields of a question in poll.open, or throws an Error that names the missing input.
 */
export function optionFields(
  { options: text, winners, none, isFixed }: Options,
  policy: Api.PolicyMap | undefined,
  proposals: Api.Proposal[],
): Partial<Api.QuestionInput> {
  if (!policy) return {};
  const options = policy.method === 'yesno' ? [] : optionsOf(text, proposals);
  if (options.length === 0 && !needsOptions(policy)) return {};
  const titles = options.map(({ id, title }) => title ?? id);
  const twice = titles.find((title, i) => titles.indexOf(title) !== i);
  if (twice !== undefined) throw new Error(`The option “${twice}” stands there twice.`);
  const least = policy.method === 'stv' || !hasNone(policy) ? 2 : 1;
  if (options.length < least)
    throw new Error(least === 1 ? 'Enter the options first.' : 'Enter at least two options first.');
  const most = options.length - (policy.method === 'stv' ? 1 : 0);
  if (!(/^\d+$/.test(winners.trim()) && Number(winners) >= 1 && Number(winners) <= most))
    throw new Error(`The number of winners must be from 1 to ${most}.`);
  return {
    options,
    winners: Number(winners),
    ...(hasNone(policy) && none.trim() && { none: none.trim() }),
    ...(isFixed && { order: 'fixed' }),
  };
}

/** Returns a title that two options have, apart from capitals and spaces, or undefined. */
function sharedTitle(text: string, proposals: Api.Proposal[]) {
  const titles = optionsOf(text, proposals).map(
    ({ title, proposal }) => title ?? proposals.find(({ id }) => id === proposal)?.title ?? '',
  );
  const folded = titles.map((title) =>
    title
      .normalize('NFKC')
      .toUpperCase()
      .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, ''),
  );
  return titles.find((_, i) => folded.lastIndexOf(folded[i]) !== i);
}

export function OptionsForm({
  entered,
  change,
  policy,
  proposals,
}: {
  entered: Options;
  change: (more: Partial<Options>) => void;
  policy: Api.PolicyMap;
  proposals: Api.Proposal[];
}) {
  const shared = sharedTitle(entered.options, proposals);
  const put = (name: keyof Options) => (value: string) => change({ [name]: value });
  const isOptional = !needsOptions(policy);
  return (
    <>
      <Input
        as="textarea"
        label={isOptional ? 'Options (optional)' : 'Options'}
        value={entered.options}
        change={put('options')}
        help={
          'One a line. The id of a proposal puts this proposal to the vote.' +
          (isOptional ? ' Without options, the question itself gets a score.' : '')
        }
      />
      {shared && (
        <p class="note warn" role="status">
          Two options have the title “{shared}”, so voters may confuse them.
        </p>
      )}
      {(!isOptional || entered.options.trim()) && (
        <>
          {!policy.veto && !policy.experts && (
            <Input
              type="number"
              label="How many of them win"
              min="1"
              max="32"
              value={entered.winners}
              change={put('winners')}
            />
          )}
          {hasNone(policy) && policy.method !== 'score' && (
            <Input
              label="Name for none of them (optional)"
              help="Such as: Keep things as they are"
              value={entered.none}
              change={put('none')}
              maxlength={200}
            />
          )}
          <label class="choice">
            <input
              type="checkbox"
              checked={entered.isFixed}
              onChange={() => change({ isFixed: !entered.isFixed })}
            />
            Show them to everybody in this order, as for dates and amounts
          </label>
          <p class="help">
            Otherwise every voter sees them in another order, because people favour what stands
            first.
          </p>
        </>
      )}
    </>
  );
}
