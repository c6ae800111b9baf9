// The questions with which a constitution begins. Each answer goes into the draft at once.
import { t } from '../../lib/language.tsx';
import { own } from '../../lib/own.ts';
import { quorumsOf, withQuorum, type Quorum } from '../../lib/rule_votes.ts';
import {
  DAY_MS,
  isSame,
  valueAt,
  withValue,
  type Group,
  type Meeting,
  type Rules,
} from '../../lib/rules.ts';
import { exactLength } from '../../lib/time.tsx';
import { Tick } from '../choices.tsx';
import { Choice, Input } from '../input.tsx';
import { Section } from '../parts.tsx';
import { usualQuorums } from './editors.tsx';
import { FirstHolders, FirstTermFields } from './holders.tsx';
import { MeetingFields } from './meetings.tsx';
import { useEditing } from './value.tsx';
import { ProxyRule, Secrecy } from './voting.tsx';
import { allOf, quorumWords, titleOf } from './words.ts';

const TERMS_MS = [1, 2, 3, 4, 5].map((years) => years * 365 * DAY_MS);

/** Returns the key `meeting` of each step that waits for one. */
export const awaitedMeetings = ({ tracks = {} }: Rules) =>
  Object.values(tracks).flatMap(({ steps }) => steps.flatMap(({ meeting }) => meeting ?? []));

function MeetingQuestion({ name, offered }: { name: string; offered: Meeting }) {
  const { rules, change } = useEditing();
  const meeting = own(rules.meetings, name);
  const set = (next?: Meeting) => change?.(withValue(rules, ['meetings', name], next));
  return (
    <div class="card flat stack" role="group" aria-label={offered.title}>
      <Tick
        isOn={Boolean(meeting)}
        disabled={meeting && awaitedMeetings(rules).some((each) => each.name === name)}
        change={(isOn) => set(isOn ? offered : undefined)}
      >
        <b>{offered.title}</b>
      </Tick>
      {meeting && <MeetingFields meeting={meeting} set={set} keepsRepeat={name === 'annual'} />}
    </div>
  );
}

function OfficeQuestion({ name, group }: { name: string; group: Group }) {
  const { rules, base, change } = useEditing();
  const set = (next: Group) => change?.(withValue(rules, ['groups', name], next));
  const terms = [...new Set([...TERMS_MS, group.term ?? 0])];
  return (
    <div class="card flat stack" role="group" aria-label={titleOf(name, group)}>
      <h3>{titleOf(name, group)}</h3>
      <div class="rule-text">
        <FirstHolders name={name} group={group} />
      </div>
      {Number(own(base.groups, name)?.seats) > 1 && (
        <Input
          type="number"
          required
          min={Math.max(1, group.initial?.length ?? 0)}
          label={t('How many seats are there?')}
          value={String(group.seats ?? '')}
          change={(text) => set({ ...group, seats: Number(text) || undefined })}
        />
      )}
      {group.term && (
        <Choice
          label={t('How long is a term?')}
          options={terms.map((ms) => [String(ms), exactLength(ms)])}
          value={String(group.term)}
          change={(ms) => set({ ...group, term: Number(ms) })}
        />
      )}
      {group.term && Boolean(group.initial?.length) && (
        <FirstTermFields name={name} group={group} set={set} />
      )}
    </div>
  );
}

export const allQuorums = ({ policies = {} }: Rules) =>
  Object.entries(policies).flatMap(([name, policy]) =>
    quorumsOf(name, policy).map((quorum) => ({ ...quorum, title: titleOf(name, policy) })),
  );

/** Asks once for all policies to which the template gives the quorum `offered`. */
function QuorumQuestion({ offered }: { offered: NonNullable<Quorum['needs']> }) {
  const { rules, base, change } = useEditing();
  const before = allQuorums(base).filter(({ needs }) => isSame(needs, offered));
  // The key `quorum` may be gone after the answer "any number", and must return with another one.
  const keys = before
    .filter(({ measure, path }) => !measure && valueAt(rules, path.slice(0, -1)))
    .map((quorum) => ({ ...quorum, needs: undefined }));
  const present = allQuorums(rules).filter(({ path }) =>
    before.some((it) => isSame(it.path, path)),
  );
  const quorums = [
    ...present,
    ...keys.filter((key) => !present.some(({ path }) => isSame(path, key.path))),
  ];
  if (quorums.length === 0) return null;
  const [{ needs }] = quorums;
  const set = (next: Quorum['needs']) =>
    change?.(quorums.reduce((changed, quorum) => withQuorum(changed, quorum, next), rules));
  const field = {
    label: t('Quorum'),
    help: t('It applies to: {kinds}.', {
      kinds: allOf([...new Set(quorums.map(({ title }) => title))]),
    }),
  };
  if (typeof needs === 'number' || typeof offered === 'number')
    return (
      <Input
        type="number"
        required
        min={1}
        {...field}
        value={String(needs || '')}
        change={(text) => set(Math.abs(parseInt(text)) || 0)}
      />
    );
  const shares = new Map(
    [...usualQuorums(offered[2]), offered, needs].map((it) => [quorumWords(it), it]),
  );
  return (
    <Choice
      {...field}
      options={[...shares.keys()].map((words) => [words, words])}
      value={quorumWords(needs)}
      change={(words) => set(shares.get(words))}
    />
  );
}

/** `meetings` are those of the template, without dates. */
export function Questions({ meetings }: { meetings: Record<string, Meeting> }) {
  const { rules, base } = useEditing();
  const offices = Object.entries(rules.groups ?? {}).filter(([, { initial }]) => initial);
  const quorums = new Map(
    allQuorums(base).flatMap(({ needs }) => (needs ? [[String(needs), needs]] : [])),
  );
  return (
    <>
      {Object.keys(meetings).length > 0 && (
        <Section title={t('When and where do we meet?')}>
          {Object.entries(meetings).map(([name, offered]) => (
            <MeetingQuestion key={name} name={name} offered={offered} />
          ))}
        </Section>
      )}
      <Section title={t('Who holds office first?')}>
        <p class="small">{t('Tap the marked words to choose people.')}</p>
        {offices.map(([name, group]) => (
          <OfficeQuestion key={name} name={name} group={group} />
        ))}
      </Section>
      {quorums.size > 0 && (
        <Section title={t('How many must take part?')}>
          {[...quorums.values()].map((offered) => (
            <QuorumQuestion offered={offered} />
          ))}
        </Section>
      )}
      <Secrecy isAsked />
      <ProxyRule isAsked />
    </>
  );
}
