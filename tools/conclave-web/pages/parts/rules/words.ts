// The values of rules in words.
import type * as Api from 'conclave-client/answers.ts';
import { locale, t } from '../../lib/language.tsx';
import { withoutMarks } from '../../lib/numbers.ts';
import { labelWords } from '../../lib/people.ts';
import { valueAt, type Rules, type Share } from '../../lib/rules.ts';
import { titleWords } from '../../lib/steps.ts';

const percent = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 2 });

export const anyOf = (texts: string[]) =>
  new Intl.ListFormat(locale, { type: 'disjunction' }).format(texts);
export const allOf = (texts: string[]) => new Intl.ListFormat(locale).format(texts);

export const titleOf = (name: string, part?: { title?: string }) => titleWords(name, part?.title);

export function passWords([numerator, denominator, comparison]: Share) {
  const is = (top: number, bottom: number) => numerator * bottom === denominator * top;
  const share = withoutMarks(percent.format(numerator / denominator));
  if (comparison === '>') return is(1, 2) ? t('more than half') : t('more than {share}', { share });
  if (is(1, 1)) return t('all##of the votes');
  if (is(1, 2)) return t('at least half');
  if (is(2, 3)) return t('at least two thirds');
  return is(3, 4) ? t('at least three quarters') : t('at least {share}', { share });
}

export function quorumWords(quorum?: Share) {
  if (!quorum || quorum[0] === 0) return t('any number of us');
  const [numerator, denominator, of] = quorum;
  const share = withoutMarks(percent.format(numerator / denominator));
  if (of === 'weight') return t('voters with {share} of the weight', { share });
  if (numerator === denominator) return t('all of us');
  if (numerator * 3 === denominator) return t('a third of us');
  return numerator * 2 === denominator ? t('half of us') : t('{share} of us', { share });
}

export function groupWords(rules: Rules, name: string) {
  if (name === 'members') return t('all members');
  if (name === 'author') return t('its author');
  if (name === 'applicants') return t('applicants');
  if (name === 'chair' && !rules.groups) return t('the chairs');
  return rules.groups ? titleOf(name, rules.groups[name]) : labelWords(name);
}

/** Returns the powers that are not over one group, each with what its holders can do. */
const generalPowers = (): [string, string][] => [
  ['membership', t('invite and suspend members')],
  ['register', t('invite applicants')],
  ['recover', t('confirm who has lost access')],
  ['depart', t('record who has left')],
  ['polls', t('hold straw polls')],
  ['meetings', t('call meetings')],
  ['preside', t('preside over meetings')],
  ['minutes', t('write the minutes')],
  ['moderate', t('hide and take down texts')],
  ['nodes', t('look after the servers and our name')],
  ['rules', t('change these rules')],
];

export function powerWords(rules: Rules, power: string) {
  const [, kind, name = ''] = /^(\w+):(.*)$/.exec(power) ?? [];
  const group = groupWords(rules, name);
  if (kind === 'minutes') return t('write the minutes of {group}', { group });
  if (kind === 'group') return t('choose who is in {group}', { group });
  if (kind === 'polls') return t('hold straw polls within {group}', { group });
  if (kind === 'meetings') return t('call meetings of {group}', { group });
  return new Map(generalPowers()).get(power) ?? power;
}

/** Says what an entry of a track's `may` allows: a power, or a single command. */
export function allowanceWords(rules: Rules, allowed: string) {
  if (allowed === 'recover') return t('replace all devices of a member');
  if (allowed === 'member.revoke') return t('shut a member out for good');
  if (allowed === 'meeting.call') return t('call a meeting');
  return powerWords(rules, allowed);
}

/** Returns the powers that an editor offers: the general ones, and those that the rules use. */
export const powersOf = (rules: Rules) => [
  ...new Set([
    ...generalPowers().map(([power]) => power),
    ...Object.keys(rules.groups ?? {}).map((name) => `group:${name}`),
    ...Object.keys(rules.powers ?? {}),
  ]),
];

/** Says why a node refuses the rules, and in which part. */
export function refusalWords(
  rules: Rules,
  { place, message, reason }: NonNullable<Api.Preview['refusal']>,
) {
  if (reason === 'file_opens')
    return t(
      'These rules would let anybody read. That is a choice of its own: first adopt the other changes, and then change only who can read.',
    );
  const title = valueAt(rules, [...place.slice(0, 2), 'title']);
  const part = typeof title === 'string' && title ? title : place.join(' / ');
  return part ? t('Please check “{part}”: {reason}', { part, reason: message }) : message;
}
