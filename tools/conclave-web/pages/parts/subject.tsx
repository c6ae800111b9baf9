// Links to proposals, polls, decisions, meetings and groups by their titles.
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { titleWords } from '../lib/steps.ts';
import { notedTitle } from '../lib/tally.ts';
import { pageOf } from '../lib/todo.ts';

const ROUTES = {
  proposal: 'proposals/{id}',
  poll: 'polls/{id}',
  meeting: 'meetings/{id}',
} as const;

/** Returns whether a topic of an agenda names a subject, such as "proposal/H-003". */
export const isSubject = (topic: string) => /^(proposal|poll|decision|meeting)\/\S+$/.test(topic);

/** Loads the title of a subject. */
export async function titleOf(on: string) {
  const [kind, id, question] = on.split('/');
  const words = undefined;
  if (kind === 'decision')
    return notedTitle((await get('decisions/{poll}/{question}', { poll: id, question })).tally);
  if (kind === 'group') return (await get('groups/{group}', { group: id, words })).title || id;
  const route = kind === 'proposal' || kind === 'poll' ? ROUTES[kind] : ROUTES.meeting;
  const found = await get(route, { id, words });
  if ('straw' in found && found.straw) return t('{title} (straw poll)', { title: found.title });
  if ('amended' in found) return t('{title} (as amended)', { title: found.title });
  return kind === 'meeting' ? titleWords(id, found.title) : found.title;
}

/** Shows the title of a subject. If it cannot be loaded, its id stands in. */
export function Title({ on }: { on: string }) {
  const id = on.split('/')[1];
  const { value, problem } = useLoaded(
    `title of ${on}`,
    () => titleOf(on),
    (event) =>
      event.type.startsWith('text.') ||
      (event.type.endsWith('.changed') && (event.proposal ?? event.meeting) === id),
  );
  return <bdi>{value ?? (problem ? id : '…')}</bdi>;
}

/** Shows a link to a subject. With `title`, nothing is loaded. */
export const Subject = ({ on, title }: { on: string; title?: string }) => (
  <a href={pageOf(on)}>{title === undefined ? <Title on={on} /> : <bdi>{title}</bdi>}</a>
);
