// The field for the agenda of a meeting. The agenda names proposals and polls by id, but the field
// shows each as an arrow and its title.
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { isSubject, titleOf } from '../parts/subject.tsx';

/** Returns a line for each subject. Equal titles get more arrows, so that lines differ. */
function linesOf(subjects: [subject: string, title: string][]) {
  const lines = new Map<string, string>();
  for (const [subject, title] of new Map(subjects)) {
    let line = `→ ${title.replace(/\s+/g, ' ')}`;
    while ([...lines.values()].includes(line)) line = `→${line}`;
    lines.set(subject, line);
  }
  return lines;
}

/** Returns the open polls and the proposals under way, with their titles. */
function useOffers(): [string, string][] {
  const polls = useAnswer('polls', { state: 'open', words: undefined }).value?.items ?? [];
  const proposals =
    useAnswer('proposals', { underway: true, recent: true, words: undefined }).value?.items ?? [];
  return [
    ...polls.map(({ id, title }): [string, string] => [`poll/${id}`, title]),
    ...proposals
      .filter(({ stage }) => stage !== 'voting')
      .map(({ id, title }): [string, string] => [`proposal/${id}`, title]),
  ];
}

export function AgendaInput({ value, change }: { value: string; change: (value: string) => void }) {
  const topics = value.split('\n');
  const [first] = useState(topics.filter(isSubject));
  const [picked, setPicked] = useState<[string, string][]>([]);
  const titles = useLoaded(`titles of ${first.join()}`, () =>
    Promise.all(
      first.map(async (subject): Promise<[string, string]> => [subject, await titleOf(subject)]),
    ),
  );
  const lines = linesOf([...(titles.value ?? []), ...picked]);
  const subjects = new Map([...lines].map(([subject, line]) => [line, subject]));
  const offers = useOffers().filter(([subject]) => !topics.includes(subject));
  const pick = (subject: string) => {
    setPicked([...picked, ...offers.filter(([each]) => each === subject)]);
    change([value.trimEnd(), subject].filter(Boolean).join('\n'));
  };
  return (
    <>
      <Input
        as="textarea"
        label={t('Agenda')}
        help={t('One topic a line. A line with an arrow is a link, unless you change it.')}
        value={topics.map((topic) => lines.get(topic) ?? topic).join('\n')}
        change={(typed) =>
          change(
            typed
              .split('\n')
              .map((line) => subjects.get(line) ?? line)
              .join('\n'),
          )
        }
      />
      {offers.length > 0 && (
        <Choice
          label={t('Add a vote or a proposal')}
          options={[['', t('Choose one')], ...offers]}
          value=""
          change={pick}
        />
      )}
    </>
  );
}
