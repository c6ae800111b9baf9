// The part of the form for a poll in which a chair enters the options of a question.
import type * as Api from 'conclave-client/answers.ts';
import { t, tx } from '../lib/language.tsx';
import { useNames } from '../lib/names.ts';
import { own } from '../lib/own.ts';
import { Tick, toggled } from '../parts/choices.tsx';
import { Input } from '../parts/input.tsx';
import { MemberPicker } from '../parts/member_picker.tsx';

/** The form's values for the options of a question. */
export type Options = {
  /** One option a line */
  lines: string;
  /** The ids of the members, and of the proposals, that are options too */
  candidates: string[];
  proposals: string[];
  /** By the `key` of an option */
  descriptions: Record<string, string>;
  winners: string;
  none: string;
  isFixed: boolean;
};

export const NO_OPTIONS: Options = {
  lines: '',
  candidates: [],
  proposals: [],
  descriptions: {},
  winners: '1',
  none: '',
  isFixed: false,
};

/** What gives proposals and members their titles. */
export type Known = {
  proposals: Pick<Api.Proposal, 'id' | 'title'>[];
  nameOf: (member: string) => string;
};
type Option = { key: string; title: string; member?: string; proposal?: string };

/** Returns true if a question with this policy needs options. With scores, it may have some. */
export const needsOptions = (policy?: Api.PolicyMap) =>
  ['approval', 'ranked', 'stv'].includes(policy?.method ?? '');

/** Returns true if voters can prefer none of the options. */
const hasNone = ({ method, none }: Api.PolicyMap) =>
  method === 'approval' || method === 'score' || (method === 'ranked' && none);

/** Returns the options in their listed order. */
export const optionsOf = (entered: Options, { proposals, nameOf }: Known): Option[] => [
  ...entered.lines
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
    .map((title) => ({ key: `line ${title}`, title })),
  ...entered.candidates.map((member) => ({
    key: `member ${member}`,
    title: nameOf(member),
    member,
  })),
  ...proposals
    .filter(({ id }) => entered.proposals.includes(id))
    .map(({ id, title }) => ({ key: `proposal ${id}`, title, proposal: id })),
];

/**
 * Returns the fields of a question in poll.open, or throws an Error that names the missing input.
 */
export function optionFields(
  entered: Options,
  policy: Api.PolicyMap,
  known: Known,
): Partial<Api.QuestionInput> {
  const { winners, none, isFixed, descriptions } = entered;
  const options = policy.method === 'yesno' ? [] : optionsOf(entered, known);
  if (options.length === 0 && !needsOptions(policy)) return {};
  const twice = options.find(({ key }, i) => options.findIndex((each) => each.key === key) !== i);
  if (twice)
    throw new Error(t('The option “{option}” stands there twice.', { option: twice.title }));
  const least = policy.method === 'stv' || !hasNone(policy) ? 2 : 1;
  if (options.length < least)
    throw new Error(
      least === 1 ? t('Enter the options first.') : t('Enter at least two options first.'),
    );
  const most = options.length - (policy.method === 'stv' ? 1 : 0);
  if (!(/^\d+$/.test(winners.trim()) && Number(winners) >= 1 && Number(winners) <= most))
    throw new Error(t('The number of winners must be from 1 to {most}.', { most }));
  return {
    options: options.map(({ key, title, member, proposal }, i) => {
      const description = own(descriptions, key)?.trim();
      return {
        id: `o${i + 1}`,
        ...(proposal ? { proposal } : { title }),
        ...(member && { member }),
        ...(description && { description }),
      };
    }),
    winners: Number(winners),
    ...(hasNone(policy) && none.trim() && { none: none.trim() }),
    ...(isFixed && { order: 'fixed' }),
  };
}

/** Returns a title that two options have, apart from capitals and spaces, or undefined. */
function sharedTitle(options: Option[]) {
  const folded = options.map(({ title }) =>
    title
      .normalize('NFKC')
      .toUpperCase()
      .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, ''),
  );
  return options.find((_, i) => folded.lastIndexOf(folded[i]) !== i)?.title;
}

type Props = { entered: Options; change: (more: Partial<Options>) => void };

/** Shows the members who stand, and a field that adds one. */
function Candidates({ entered: { candidates }, change }: Props) {
  const nameOf = useNames(candidates);
  return (
    <details open={candidates.length > 0 || undefined}>
      <summary>{t('Add members as candidates')}</summary>
      <div class="stack tight">
        {candidates.map((id) => (
          <Tick key={id} isOn change={() => change({ candidates: toggled(candidates, id) })}>
            <bdi>{nameOf(id)}</bdi>
          </Tick>
        ))}
        <MemberPicker
          label={t('Candidate')}
          help={t(
            'Type a part of the name. Candidates whom you add here can withdraw by themselves.',
          )}
          value=""
          change={(id) => id && change({ candidates: [...new Set([...candidates, id])] })}
        />
      </div>
    </details>
  );
}

export function OptionsForm({
  policy,
  known,
  isQuick,
  ...props
}: Props & { policy: Api.PolicyMap; known: Known; isQuick: boolean }) {
  const { entered, change } = props;
  const options = optionsOf(entered, known);
  const shared = sharedTitle(options);
  const isOptional = !needsOptions(policy);
  return (
    <>
      <Input
        as="textarea"
        label={isOptional ? t('Options (optional)') : t('Options')}
        value={entered.lines}
        change={(lines) => change({ lines })}
        help={
          isOptional
            ? t('One a line. Without options, the question itself gets a score.')
            : t('One a line.')
        }
      />
      <Candidates {...props} />
      {known.proposals.length > 0 && (
        <details open={entered.proposals.length > 0 || undefined}>
          <summary>{t('Add proposals as options')}</summary>
          {known.proposals.map(({ id, title }) => (
            <Tick
              key={id}
              isOn={entered.proposals.includes(id)}
              change={() => change({ proposals: toggled(entered.proposals, id) })}
            >
              <bdi>{title}</bdi>
            </Tick>
          ))}
        </details>
      )}
      {shared && (
        <p class="note warn" role="status">
          {tx('Two options have the title “{title}”, so voters may confuse them.', {
            title: shared,
          })}
        </p>
      )}
      {options.length > 0 && (
        <details>
          <summary>{t('Describe the options')}</summary>
          <div class="stack tight">
            {options.map(({ key, title }) => (
              <Input
                label={<bdi>{title}</bdi>}
                value={own(entered.descriptions, key) ?? ''}
                change={(text) =>
                  change({ descriptions: { ...entered.descriptions, [key]: text } })
                }
              />
            ))}
          </div>
        </details>
      )}
      {(!isOptional || options.length > 0) && (
        <>
          <details open={!isQuick || entered.winners !== '1' || undefined}>
            <summary>{t('Several winners, or none')}</summary>
            <div class="stack">
              {!policy.veto && !policy.experts && (
                <Input
                  type="number"
                  label={t('How many of them win')}
                  min="1"
                  max="32"
                  value={entered.winners}
                  change={(winners) => change({ winners })}
                />
              )}
              {hasNone(policy) && policy.method !== 'score' && (
                <Input
                  label={t('Name for none of them (optional)')}
                  help={t('Such as: Keep things as they are')}
                  value={entered.none}
                  change={(none) => change({ none })}
                  maxlength={200}
                />
              )}
            </div>
          </details>
          <Tick isOn={entered.isFixed} change={(isFixed) => change({ isFixed })}>
            {t('Show them to everybody in this order, as for dates and amounts')}
            <small>
              {t(
                'Otherwise each voter sees another order, because people favour what stands first.',
              )}
            </small>
          </Tick>
        </>
      )}
    </>
  );
}
