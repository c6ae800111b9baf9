// The effects that the author of a proposal can choose, and the commands that they become.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { readRequest } from './device.ts';
import { fromHexJson } from './hex_json.ts';
import { t } from './language.tsx';
import { groupsUnder } from './reader.ts';
import { nameWords } from './steps.ts';

/** An effect as it is typed. `what` is a key of `offers`, and decides what `value` means. */
export type Row = {
  what: string;
  member: string;
  value?: string;
  begins?: string;
  minutes?: string;
  place?: string;
};

export const MEETING_MINUTES = '120';

const STATUSES = ['active', 'suspended', 'retired'] as const;

/** Returns the effects that `may` of a track allows, each with its label. */
export function offers(may: string[], groups: Api.Group[]): [string, string][] {
  const ids = new Set([...groupsUnder(may, 'group'), ...groups.map(({ id }) => id)]);
  type Offer = [command: string, power: string, what: string, label: string];
  const all: Offer[] = [
    ...[...ids].flatMap((group): Offer[] => {
      const values = { group: groups.find(({ id }) => id === group)?.title || nameWords(group) };
      const power = `group:${group}`;
      return [
        ['group.add', power, `add ${group}`, t('Add a member to {group}', values)],
        ['group.remove', power, `remove ${group}`, t('Remove a member from {group}', values)],
        ['group.remove', power, `empty ${group}`, t('Remove everybody from {group}', values)],
      ];
    }),
    ...groups.flatMap(({ id, title, election }): Offer[] => {
      const values = { group: title || nameWords(id) };
      const calls = {
        'vacant rest': t('Elect the vacant seats of {group}, for the rest of the term', values),
        'all rest': t('Elect all of {group} anew, for the rest of the term', values),
        'all whole': t('Elect all of {group} anew, for a whole term', values),
      };
      return Object.entries<string>(election ? calls : {}).map(([how, label]) => [
        'group.call-election',
        'rules',
        `elect ${id} ${how}`,
        label,
      ]);
    }),
    ['member.update', 'membership', 'status active', t('Make a member active')],
    ['member.update', 'membership', 'status suspended', t('Suspend a member')],
    ['member.update', 'membership', 'status retired', t('Retire a member')],
    ['member.update', 'membership', 'weight', t('Change the weight of a member’s vote')],
    ['member.update', 'membership', 'rename', t('Correct the name of a member')],
    ['member.revoke', 'membership', 'revoke', t('Revoke a member for good')],
    ['member.remove-key', 'membership', 'key', t('Remove a stolen device')],
    ['member.replace-keys', 'recover', 'recover', t('Let a member back in')],
    ['meeting.call', 'meetings', 'call', t('Call a meeting')],
    ['meeting.cancel', 'meetings', 'cancel', t('Cancel a meeting')],
    ['comment.unhide', 'moderate', 'unhide', t('Show a hidden comment again')],
    ['text.restore', 'moderate', 'restore', t('Show texts again that were taken down')],
  ];
  const allowed = all.filter(([command, power]) =>
    [command, power, 'rules'].some((each) => may.includes(each)),
  );
  return [
    ...allowed.map(([, , what, label]): [string, string] => [what, label]),
    ['json', t('For experts: any other change')],
  ];
}

export function memberId(chosen = '') {
  if (chosen === '') throw new Error(t('Choose a member first.'));
  return chosen;
}

function meetingOf(title: string, { begins = '', minutes = MEETING_MINUTES, place = '' }: Row) {
  const at = Date.parse(begins);
  if (!(at > Date.now())) throw new Error(t('Choose a beginning that is not over.'));
  return {
    id: `meeting-${begins.replace('T', '-').replace(':', '')}`,
    title,
    at,
    for_ms: wholeNumber(minutes) * 60_000,
    ...(place.trim() && { place: place.trim() }),
  };
}

function wholeNumber(text: string) {
  if (!/^\d{1,9}$/.test(text)) throw new Error(t('“{text}” is not a whole number.', { text }));
  return Number(text);
}

/** Returns the effect of a row, or throws an Error that names the missing input. */
export function effectOf(row: Row): Api.EffectInput {
  const [verb, group] = row.what.split(' ');
  const id = () => memberId(row.member);
  const value = () => {
    if (!row.value?.trim()) throw new Error(t('Fill in each change first.'));
    return row.value.trim();
  };
  switch (verb) {
    case 'add':
      return { 'group.add': { group, members: [id()] } };
    case 'remove':
      return { 'group.remove': { group, members: [id()] } };
    case 'empty':
      return { 'group.remove': { group, all: true } };
    case 'elect': {
      const seats = row.what.endsWith(' vacant rest') ? 'vacant' : 'all';
      const term = row.what.endsWith(' whole') ? 'whole' : 'rest';
      return { 'group.call-election': { group, seats, term } };
    }
    case 'status': {
      const status = STATUSES.find((each) => row.what === `status ${each}`);
      return { 'member.update': { id: id(), status } };
    }
    case 'weight':
      return { 'member.update': { id: id(), weight: wholeNumber(value()) } };
    case 'rename':
      return { 'member.update': { id: id(), name: value() } };
    case 'revoke':
      return { 'member.revoke': { id: id() } };
    case 'key':
      return { 'member.remove-key': { id: id(), key: fromHex(value()) } };
    case 'recover': {
      const { member, key, proof } = readRequest(value());
      return { 'member.replace-keys': { id: member, key, proof } };
    }
    case 'call':
      return { 'meeting.call': meetingOf(value(), row) };
    case 'cancel':
      return { 'meeting.cancel': { id: value() } };
    case 'unhide':
      return { 'comment.unhide': { comment: wholeNumber(value()) } };
    case 'restore':
      return { 'text.restore': { withholding: wholeNumber(value()) } };
    case 'json':
      return fromHexJson(value()) as Api.EffectInput; // a node checks it
    default:
      throw new Error(t('Choose what happens first.'));
  }
}
