// The fields that a proposal has only under a constitution: its kind, the member that it is about,
// and the effects that its author writes.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { effectOf, memberId, offers, type Row } from '../lib/effect_rows.ts';
import { t } from '../lib/language.tsx';
import { listedCategory, nameWords, titleWords } from '../lib/steps.ts';
import { EffectFields } from '../parts/effect_fields.tsx';
import { Choice } from '../parts/input.tsx';
import { MemberPicker } from '../parts/member_picker.tsx';

/** The fields are optional, because stored drafts can lack them. */
export type Placed = { category: string; track: string; member?: string; rows?: Row[] };

const namesMember = (track?: Api.Track) =>
  JSON.stringify(track?.track.effects ?? []).includes('"$member"');

/** Returns the track that a draft has chosen. */
export const chosenTrack = (tracks: Api.Track[], { category, track }: Placed) =>
  tracks.find((each) => (category ? listedCategory(each, category) : each.id === track));

/** Returns whether a track can only call a meeting. Its form then asks for a single one. */
const isPetition = (may: string[]) => may.length === 1 && may[0] === 'meeting.call';

const PETITION: Row = { what: 'call', member: '' };

/** Returns an empty row if a proposal on this track is of no use without effects. */
export function firstRows(chosen?: Api.Track): Row[] {
  const may = chosen?.track.may ?? [];
  if (chosen?.track.categories.length || may.length === 0 || may.includes('rules')) return [];
  return [isPetition(may) ? PETITION : { what: '', member: '' }];
}

/** Returns the fields `member` and `effects` of the command. Throws if an input is missing. */
export function effectFields(track: Api.Track | undefined, { member, rows = [] }: Placed) {
  const isWritten = rows.length > 0 && Boolean(track?.track.may?.length);
  return {
    member: namesMember(track) ? memberId(member) : undefined,
    effects: isWritten ? rows.map(effectOf) : undefined,
  };
}

export function Rows({
  may,
  rows,
  set,
}: {
  may: string[];
  rows: Row[];
  set: (rows: Row[]) => void;
}) {
  const groups = useAnswer('groups', { limit: 1000 }).value?.items ?? [];
  const options = offers(may, groups);
  const change = (i: number, more: Partial<Row>) =>
    set(rows.map((row, j) => (i === j ? { ...row, ...more } : row)));
  if (isPetition(may)) {
    const row = { ...PETITION, ...rows.at(0), what: PETITION.what };
    return (
      <fieldset class="card">
        <legend>{t('The meeting that you ask for')}</legend>
        <EffectFields row={row} change={(more) => set([{ ...row, ...more }])} />
      </fieldset>
    );
  }
  return (
    <>
      {may.includes('rules') && (
        <p class="note">
          <a href="/rules">{t('To change a rule, edit it on the page Rules.')}</a>
        </p>
      )}
      {rows.map((row, i) => (
        <fieldset class="card">
          <legend>{t('Change {number}', { number: i + 1 })}</legend>
          <Choice
            label={t('What happens')}
            value={row.what}
            change={(chosen) => change(i, { what: chosen, value: '' })}
            options={[['', t('Choose …')], ...options]}
          />
          <EffectFields row={row} change={(more) => change(i, more)} />
          <div>
            <button type="button" onClick={() => set(rows.filter((_, j) => i !== j))}>
              {t('Remove change {number}', { number: i + 1 })}
            </button>
          </div>
        </fieldset>
      ))}
      <div>
        <button type="button" onClick={() => set([...rows, { what: '', member: '' }])}>
          {t('Add a change')}
        </button>
      </div>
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

  // A revision cannot name a track.
  const others = tracks.filter(
    ({ id, track }) => track.categories.length === 0 && (!isRevision || id === draft.track),
  );
  const options: [string, string][] = [
    ['', t('Choose …')],
    ...tracks.flatMap(({ id, track: { categories, title } }) =>
      categories.map((each): [string, string] => [
        `category ${each}`,
        title && categories.length === 1 ? titleWords(id, title) : nameWords(each),
      ]),
    ),
    ...others.map(({ id, track }): [string, string] => [
      `track ${id}`,
      titleWords(id, track.title),
    ]),
  ];
  const choose = (value: string) =>
    set({
      category: /^category (.*)/.exec(value)?.[1] ?? '',
      ...(!isRevision && { track: /^track (.*)/.exec(value)?.[1] ?? '' }),
      rows: firstRows(tracks.find(({ id }) => !isRevision && value === `track ${id}`)),
    });
  const may = chosen?.track.may ?? [];
  const listed = chosen && listedCategory(chosen, draft.category);
  return (
    <>
      <Choice
        label={t('Kind of proposal')}
        help={t('What do you want to propose? This decides who votes, and how many must agree.')}
        wrong={wrong}
        value={!chosen ? '' : listed ? `category ${listed}` : `track ${chosen.id}`}
        change={choose}
        options={options}
      />
      {namesMember(chosen) && (
        <MemberPicker
          label={t('The member that it is about')}
          value={draft.member ?? ''}
          change={(member) => set({ member })}
        />
      )}
      {may.length > 0 && isRevision && (
        <p class="help">{t('Changes that you add here replace all the present ones.')}</p>
      )}
      {may.length > 0 && <Rows may={may} rows={draft.rows ?? []} set={(rows) => set({ rows })} />}
    </>
  );
}
