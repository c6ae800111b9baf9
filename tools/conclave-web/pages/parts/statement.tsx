// What a member says that an outcome means, its earlier versions, and the form to write it.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { pasteTable } from '../lib/paste.ts';
import { may, useReader } from '../lib/reader.ts';
import { fullTime } from '../lib/time.tsx';
import { Act } from './act.tsx';
import { Input } from './input.tsx';
import { Markdown } from './markdown.tsx';
import { Section } from './parts.tsx';
import { Name } from './person.tsx';

type Place = { poll: string; question: string };

const Said = ({ by, time, text }: Api.Statement) => (
  <div class="stack tight">
    <Markdown text={text} isProse />
    <p class="small">
      {tx('Written by {name} on {time}. It was not voted on.', {
        name: <Name id={by} />,
        time: fullTime(Number(time)),
      })}
    </p>
  </div>
);

function Form({ place, present }: { place: Place; present: string }) {
  const [text, setText] = useState(present);
  const command = () => {
    if (text.trim() === '' || text.trim() === present)
      throw new Error(t('Please write a new statement first.'));
    return { kind: 'decision.state' as const, body: { ...place, text: text.trim() } };
  };
  return (
    <details class="screen-only">
      <summary>{present ? t('Correct the statement') : t('Say what this means')}</summary>
      <div class="stack">
        <Input
          as="textarea"
          label={t('Statement')}
          onBeforeInput={pasteTable}
          value={text}
          change={setText}
        />
        <Act key={text} label={t('Publish the statement')} command={command}>
          <p>
            {t('It stands beside the result, with your name, and does not change it.')}{' '}
            {present && t('The earlier statement stays visible.')}
          </p>
        </Act>
      </div>
    </details>
  );
}

export function Statement({ poll, question }: { poll: Api.Poll; question: string }) {
  const reader = useReader();
  const place = { poll: poll.id, question };
  const decision = useAnswer(
    'decisions/{poll}/{question}',
    place,
    (event) => event.poll === poll.id,
  ).value;
  if (!decision) return null;
  const { statement, earlier_statements: earlier = [] } = decision;
  const mayState =
    may(reader, 'moderate') || (poll.straw && reader.active && poll.author === reader.id);
  const form = mayState && (
    <Form key={statement?.time} place={place} present={statement?.text ?? ''} />
  );
  if (!statement) return <>{form}</>;
  return (
    <Section title={t('What this means')}>
      <Said {...statement} />
      {earlier.length > 0 && (
        <details>
          <summary>
            {t(
              { one: '{count} earlier statement', other: '{count} earlier statements' },
              { count: earlier.length },
            )}
          </summary>
          <div class="stack">
            {earlier.map((each) => (
              <Said {...each} />
            ))}
          </div>
        </details>
      )}
      {form}
    </Section>
  );
}
