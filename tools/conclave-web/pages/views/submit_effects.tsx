// The fields that a proposal has only under a constitution: its kind, the member that it is about,
// and the effects that its author writes. The command line can write all other effects.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { needMember } from '../lib/member_id.ts';
import { groupsUnder } from '../lib/reader.ts';
import { listedCategory, nameWords } from '../lib/steps.ts';
import { Choice, IdInput } from '../parts/input.tsx';

/** An effect as it is typed. `what` is a key of `offers`. */
export type Row = { what: string; member: string };
/** The fields are optional, because stored drafts can lack them. */
export type Placed = { category: string; track: string; member?: string; rows?: Row[] };

const STATUSES = [
  ['active', 'Make a member active'],
  ['suspended', 'Suspend a member'],
  ['retired', 'Retire a member'],
] as const;

/** Returns the effects that `may` of a track allows, each with its label. */
function offers(may: string[], groups: string[]): [string, string][] {
  const allows = (kind: string, power: string) =>
    [kind, power, 'rules'].some((each) => may.includes(each));
  const found: [string, string][] = [];
  for (const group of new Set([...groupsUnder(may, 'group'), ...groups])) {
    if (allows('group.add', `group:${group}`))
      found.push([`add ${group}`, `Add a member to ${group}`]);
    if (allows('group.remove', `group:${group}`))
      found.push(
        [`remove ${group}`, `Remove a member from ${group}`],
        [`empty ${group}`, `Remove everybody from ${group}`],
      );
  }
  if (allows('member.update', 'membership'))
    for (const [status, label] of STATUSES) found.push([`status ${status}`, label]);
  if (allows('member.revoke', 'membership')) found.push(['revoke', 'Revoke a member for good']);
  return found;
}

async function memberId(typed = '') {
  if (typed.trim() === '') throw new Error('Enter the id of the member first.');
  return (await needMember(typed.trim())).id;
}

async function effectOf({ what, member }: Row): Promise<Api.EffectInput> {
  const [verb, object] = what.split(' ');
  if (verb === '') throw new Error('Choose what each effect does first.');
  if (verb === 'empty') return { 'group.remove': { group: object, all: true } };
  const id = await memberId(member);
  if (verb === 'add') return { 'group.add': { group: object, members: [id] } };
  if (verb === 'remove') return { 'group.remove': { group: object, members: [id] } };
  const status = STATUSES.find(([each]) => each === object)?.[0];
  return verb === 'status' ? { 'member.update': { id, status } } : { 'member.revoke': { id } };
}

const namesMember = (track?: Api.Track) =>
  JSON.stringify(track?.track.effects ?? []).includes('"$member"');

/** Returns the track that a draft has chosen. */
export const chosenTrack = (tracks: Api.Track[], { category, track }: Placed) =>
  tracks.find((each) => (category ? listedCategory(each, category) : each.id === track));

/** Returns the fields `member` and `effects` of the command. Throws if an input is missing. */
export async function effectFields(track: Api.Track | undefined, { member, rows = [] }: Placed) {
  const isWritten = rows.length > 0 && Boolean(track?.track.may?.length);
  return {
    member: namesMember(track) ? await memberId(member) : undefined,
    effects: isWritten ? await Promise.all(rows.map(effectOf)) : undefined,
  };
}

function Rows({ may, rows, set }: { may: string[]; rows: Row[]; set: (rows: Row[]) => void }) {
  const groups = useAnswer('groups', { limit: 1000 }).value?.items ?? [];
  const options = offers(
    may,
    groups.map(({ id }) => id),
  );
  const change = (i: number, more: Partial<Row>) =>
    set(rows.map((row, j) => (i === j ? { ...row, ...more } : row)));
  return (
    <>
      {rows.map(({ what, member }, i) => (
        <fieldset class="question">
          <legend>Effect {i + 1}</legend>
          <Choice
            label="What happens"
            value={what}
            change={(chosen) => change(i, { what: chosen })}
            options={[['', 'Choose …'], ...options]}
          />
          {!what.startsWith('empty ') && (
            <IdInput
              label="Member"
              help="The id of a member"
              value={member}
              change={(typed) => change(i, { member: typed })}
            />
          )}
          <div>
            <button type="button" onClick={() => set(rows.filter((_, j) => i !== j))}>
              Remove<span class="hidden"> effect {i + 1}</span>
            </button>
          </div>
        </fieldset>
      ))}
      {options.length > 0 && (
        <div>
          <button type="button" onClick={() => set([...rows, { what: '', member: '' }])}>
            Add an effect
          </button>
        </div>
      )}
      <p class="help">
        Other effects need the command line: <code>conclave proposal submit --effects</code>
        {may.includes('rules') && (
          <>
            , or for a new constitution <code>conclave constitution propose</code>
          </>
        )}
        .
      </p>
    </>
  );
}

/** Shows the choice among the categories and the tracks without any, and what the track needs. */
export function Placement({
  tracks,
  draft,
  set,
  wrong,
  isRevision = false,
}: {
  tracks: Api.Track[];
  draft: Placed;
  set: (change: Partial<Placed>) => void;
  wrong?: string;
  isRevision?: boolean;
}) {
  const chosen = chosenTrack(tracks, draft);
  const categories = tracks.flatMap(({ track }) => track.categories);
  // A revision cannot name a track.
  const others = tracks.filter(
    ({ id, track }) => track.categories.length === 0 && (!isRevision || id === draft.track),
  );
  const options: [string, string][] = [
    ['', 'Choose …'],
    ...categories.map((each): [string, string] => [`category ${each}`, nameWords(each)]),
    ...others.map(({ id, track }): [string, string] => [
      `track ${id}`,
      track.title || nameWords(id),
    ]),
  ];
  const choose = (value: string) =>
    set({
      category: /^category (.*)/.exec(value)?.[1] ?? '',
      ...(!isRevision && { track: /^track (.*)/.exec(value)?.[1] ?? '' }),
      rows: [],
    });
  const may = chosen?.track.may ?? [];
  const listed = chosen && listedCategory(chosen, draft.category);
  return (
    <>
      <Choice
        label="Kind of proposal"
        help="It decides who reviews the proposal, and how many must agree."
        wrong={wrong}
        value={!chosen ? '' : listed ? `category ${listed}` : `track ${chosen.id}`}
        change={choose}
        options={options}
      />
      {namesMember(chosen) && (
        <IdInput
          label="The member that it is about"
          help="The id of a member"
          value={draft.member ?? ''}
          change={(member) => set({ member })}
        />
      )}
      {may.length > 0 && isRevision && (
        <p class="help">Effects that you add here replace all the present ones.</p>
      )}
      {may.length > 0 && <Rows may={may} rows={draft.rows ?? []} set={(rows) => set({ rows })} />}
    </>
  );
}
