// The values of the rules by their type, each with the fields that edit it.
import { useId } from 'preact/hooks';
import { useGroups } from '../../lib/groups.ts';
import { t } from '../../lib/language.tsx';
import { pasteTable } from '../../lib/paste.ts';
import {
  DAY_MS,
  isSame,
  valueAt,
  withValue,
  type Path,
  type Rules,
  type Share,
} from '../../lib/rules.ts';
import { exactLength } from '../../lib/time.tsx';
import { Checkboxes, Choices } from '../choices.tsx';
import { Choice, Input } from '../input.tsx';
import { useEditing, Value } from './value.tsx';
import { anyOf, groupWords, passWords, quorumWords, titleOf } from './words.ts';

type Place = { path: Path; question: string; isChanged?: boolean };

/** Shows radio buttons for values of any type. */
export function OneOf<T>({
  label,
  options,
  value,
  set,
}: {
  label: string;
  options: [T, string][];
  value: T;
  set: (value: T) => void;
}) {
  return (
    <Choices
      isList
      name={useId()}
      label={label}
      choices={options.map(([, text], at) => [String(at), text])}
      value={String(options.findIndex(([each]) => isSame(each, value)))}
      choose={(at) => set(options[Number(at)][0])}
    />
  );
}

export function ChoiceValue<T>({
  value,
  options,
  apply,
  ...place
}: Place & { value: T; options: [T, string][]; apply?: (value: T) => Rules }) {
  return (
    <Value
      {...place}
      words={options.find(([each]) => isSame(each, value))?.[1] ?? String(value)}
      start={value}
      apply={apply}
      editor={(chosen, set) => (
        <OneOf label={place.question} options={options} value={chosen} set={set} />
      )}
    />
  );
}

export function TextValue({
  words,
  isLong = false,
  ...place
}: Place & { words: string; isLong?: boolean }) {
  const { rules } = useEditing();
  const present = valueAt(rules, place.path);
  return (
    <Value
      {...place}
      words={words}
      start={typeof present === 'string' && present ? present : isLong ? '' : words}
      apply={(text) => withValue(rules, place.path, text.trim() || undefined)}
      editor={(text, set) =>
        isLong ? (
          <Input
            as="textarea"
            label={t('Text')}
            onBeforeInput={pasteTable}
            value={text}
            change={set}
          />
        ) : (
          <Input label={t('Name')} required value={text} change={set} />
        )
      }
    />
  );
}

/** A number from 1 on. With `empty`, the field may be left empty, and `empty` says what follows. */
export function NumberValue({
  value,
  words,
  empty,
  apply,
  ...place
}: Place & { value?: number; words: string; empty?: string; apply?: (value: number) => Rules }) {
  const { rules } = useEditing();
  return (
    <Value
      {...place}
      words={words}
      start={String(value ?? '')}
      apply={(text) =>
        apply?.(Number(text)) ?? withValue(rules, place.path, text ? Number(text) : undefined)
      }
      editor={(text, set) => (
        <Input
          type="number"
          min={1}
          label={t('Number')}
          help={empty}
          required={!empty}
          value={text}
          change={set}
        />
      )}
    />
  );
}

const UNITS_MS = [DAY_MS, 3_600_000, 60_000, 1000, 1];

/** A length of time. `none` are the words for a missing one, which the member may then choose. */
export function DurationValue({
  value,
  none,
  wording = (length) => length,
  apply,
  ...place
}: Place & {
  value?: number;
  none?: string;
  wording?: (length: string) => string;
  apply?: (ms: number) => Rules;
}) {
  const { rules } = useEditing();
  const unit = UNITS_MS.find((each) => (value ?? 0) % each === 0) ?? 1;
  const names = [t('days'), t('hours'), t('minutes'), t('seconds'), t('milliseconds')];
  const units = UNITS_MS.map((each, at): [string, string] => [String(each), names[at]]).filter(
    ([each]) => Number(each) >= Math.min(unit, 60_000),
  );
  return (
    <Value
      {...place}
      words={value ? wording(exactLength(value)) : (none ?? exactLength(0))}
      start={{ count: value ? String(value / unit) : '', unit: String(unit) }}
      apply={(typed) => {
        const ms = Number(typed.count) * Number(typed.unit);
        return apply ? apply(ms) : withValue(rules, place.path, ms || undefined);
      }}
      editor={(typed, set) => (
        <>
          <Input
            type="number"
            min={1}
            label={t('How many')}
            help={none && t('Leave it empty for: {none}', { none })}
            required={!none}
            value={typed.count}
            change={(count) => set({ ...typed, count })}
          />
          <Choice
            label={t('Unit')}
            options={units}
            value={typed.unit}
            change={(chosen) => set({ ...typed, unit: chosen })}
          />
        </>
      )}
    />
  );
}

const PASSES: Share[] = [
  [1, 2, '>'],
  [3, 5, '>='],
  [2, 3, '>='],
  [3, 4, '>='],
  [1, 1, '>='],
];
export const usualQuorums = (of: string) => [
  undefined,
  ...[10, 5, 4, 3, 2, 1].map((part): Share => [1, part, of]),
];

/** The share that must agree, or with `isQuorum` take part: a usual one, or any percentage. */
export function ShareValue({
  value,
  isQuorum = false,
  apply,
  ...place
}: Place & { value?: Share; isQuorum?: boolean; apply?: (share?: Share) => Rules }) {
  const { rules } = useEditing();
  const wordsOf = (share?: Share) => (isQuorum || !share ? quorumWords(share) : passWords(share));
  const third = isQuorum ? (value?.[2] ?? 'heads') : '>=';
  const usual = (isQuorum ? usualQuorums(third) : PASSES).filter(
    (each) => wordsOf(each) !== wordsOf(value),
  );
  const put = apply ?? ((share?: Share) => withValue(rules, place.path, share));
  return (
    <Value
      {...place}
      words={wordsOf(value)}
      start={{ share: value, percent: '' }}
      apply={({ share, percent }) => put(percent ? [Number(percent), 100, third] : share)}
      editor={({ share, percent }, set) => (
        <>
          <OneOf<Share | undefined | 'typed'>
            label={place.question}
            options={[value, ...usual].map((each) => [each, wordsOf(each)])}
            value={percent ? 'typed' : share}
            set={(chosen) => set({ share: chosen === 'typed' ? share : chosen, percent: '' })}
          />
          <Input
            type="number"
            min={1}
            max={100}
            label={t('Or at least this many percent')}
            value={percent}
            change={(typed) => set({ share, percent: typed })}
          />
        </>
      )}
    />
  );
}

/** Shows checkboxes for a list of names. */
export function Several({
  label,
  choices,
  chosen,
  set,
}: {
  label: string;
  choices: [string, string][];
  chosen: string[];
  set: (chosen: string[]) => void;
}) {
  const toggle = (name: string) =>
    set(chosen.includes(name) ? chosen.filter((each) => each !== name) : [...chosen, name]);
  return (
    <Checkboxes name={useId()} label={label} choices={choices} chosen={chosen} toggle={toggle} />
  );
}

/** A list of groups. Without a constitution, those that have members can be chosen. */
export function GroupsValue({
  value,
  also = ['members'],
  ...place
}: Place & { value: string[]; also?: string[]; words?: string }) {
  const { rules, isFile } = useEditing();
  const named = (name: string): [string, string] => [name, groupWords(rules, name)];
  const words = value.length > 0 ? anyOf(value.map((name) => named(name)[1])) : t('nobody');
  const loose = useGroups().map(({ id }) => id);
  const names = new Set([...also, ...(isFile ? Object.keys(rules.groups ?? {}) : loose), ...value]);
  /** Without a constitution, a vote of all members names no group. */
  const stored = (chosen: string[]) =>
    chosen.length === 0 || (!isFile && chosen.includes('members')) ? undefined : chosen;
  return (
    <Value
      {...place}
      words={place.words ?? words}
      start={value}
      apply={(chosen) => withValue(rules, place.path, stored(chosen))}
      editor={(chosen, set) => (
        <Several label={place.question} choices={[...names].map(named)} chosen={chosen} set={set} />
      )}
    />
  );
}

export function PolicyValue({ value, path }: { value: string; path: Path }) {
  const policies = Object.entries(useEditing().rules.policies ?? {});
  return (
    <ChoiceValue
      path={path}
      question={t('How is this vote counted?')}
      value={value}
      options={policies.map(([name, policy]) => [name, titleOf(name, policy)])}
    />
  );
}
