// The minutes of one occurrence of a meeting. The gateway writes all their sentences, and this page
// lays them out for the screen and for paper.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { language, t } from '../lib/language.tsx';
import { saveAnswer } from '../lib/save.ts';
import { toLocalInput, timeZone } from '../lib/time.tsx';
import { Icon } from '../parts/icon.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { Action, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Written } from './meeting_written.tsx';

const Quote = ({ lines = [], label }: { lines?: string[]; label?: string }) =>
  lines.length === 0 ? null : (
    <>
      {label && <p class="small">{label}</p>}
      <blockquote>
        {lines.map((line) => (
          <p>
            <bdi>{line}</bdi>
          </p>
        ))}
      </blockquote>
    </>
  );

const Wording = ({ text }: { text?: string }) =>
  text && (
    <blockquote>
      <Markdown text={text} level={4} />
    </blockquote>
  );

const Entries = ({ entries = [] }: { entries?: Api.MinutesEntry[] }) =>
  entries.length === 0 ? null : (
    <ul class="entries">
      {entries.map(({ clock, text, lines, ...entry }) => (
        <li>
          <span class="soft clock">{clock}</span>
          <div>
            <p>{text}</p>
            <Quote lines={entry.struck} label={entry.struck_label} />
            <Quote lines={entry.quote} label={entry.quote_label} />
            <Wording text={entry.wording} />
            {lines.map((line) => (
              <p class="small">{line}</p>
            ))}
          </div>
        </li>
      ))}
    </ul>
  );

const Motion = ({ motion }: { motion: Api.MinutesMotion }) => (
  <li>
    <h3>
      <a href={`/${pathOf('proposals', motion.proposal)}`}>
        <bdi>{motion.title}</bdi>
      </a>
    </h3>
    <p>{motion.movers}</p>
    {motion.wording_label && <p>{motion.wording_label}</p>}
    <Wording text={motion.wording} />
    {motion.lines.map((line) => (
      <p>{line}</p>
    ))}
    <Entries entries={motion.entries} />
    <p class="result">{motion.result}</p>
  </li>
);

const Texts = ({ texts }: { texts: string[] }) =>
  texts.map((text) => (
    <li>
      <bdi>{text}</bdi>
    </li>
  ));

const Part = ({ section }: { section: Api.MinutesSection }) => {
  const { heading, text, names = [], topics = [], motions = [], entries } = section;
  return (
    <Section title={heading}>
      {text && <p>{text}</p>}
      {names.length > 0 && (
        <ul class="names">
          <Texts texts={names} />
        </ul>
      )}
      {topics.length > 0 && (
        <ol>
          <Texts texts={topics} />
        </ol>
      )}
      {motions.length > 0 && (
        <ol class="moved">
          {motions.map((motion) => (
            <Motion key={motion.proposal} motion={motion} />
          ))}
        </ol>
      )}
      <Entries entries={entries} />
    </Section>
  );
};

function Document({ minutes }: { minutes: Api.Minutes }) {
  const { meeting, at, kind, title, facts, written, record, sections, signers, foot } = minutes;
  const takesText = written !== undefined;
  const sitting = useAnswer(takesText ? 'meetings/{id}/sitting' : null, { id: meeting, at }).value;
  const query = { meeting, at: String(at), format: 'markdown', zone: timeZone(), language };
  const file = `${meeting}-${toLocalInput(at).slice(0, 10)}.md`;
  const actions = (
    <>
      <a class="button" href={`/${pathOf('meetings', meeting)}`}>
        {t('Back to the meeting')}
      </a>
      <Action run={() => saveAnswer(`minutes?${new URLSearchParams(query)}`, file)}>
        {t('Markdown')}
      </Action>
      <button type="button" onClick={() => print()}>
        <Icon name="print" />
        {t('Print')}
      </button>
    </>
  );
  return (
    <div class="stack wide minutes">
      <Heading
        title={
          <>
            {kind}: <bdi>{title}</bdi>
          </>
        }
        actions={actions}
      />
      <ul class="circumstances">
        <Texts texts={facts} />
      </ul>
      {sitting && <Written sitting={sitting} />}
      <Section title={record}>
        <p class="small">{foot}</p>
      </Section>
      {sections.map((section) => (
        <Part key={section.id} section={section} />
      ))}
      <div class="print-only">
        <ul class="signers">
          <Texts texts={signers} />
        </ul>
      </div>
    </div>
  );
}

export function Minutes({ id, search }: { id: string; search: URLSearchParams }) {
  const at = search.get('at') ?? undefined;
  const minutes = useLoaded(
    `minutes ${id} ${at}`,
    () => get('minutes', { meeting: id, at, zone: timeZone() }),
    (event) =>
      event.meeting === id || ['poll.opened', 'poll.closed', 'proposal.step'].includes(event.type),
  );
  return (
    <>
      {!minutes.value && minutes.problem && <Heading title={t('Minutes')} />}
      <Loaded from={minutes}>{(loaded) => <Document minutes={loaded} />}</Loaded>
    </>
  );
}
