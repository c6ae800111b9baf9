// Describes the items of the to-do list in plain words, each with its next action. docs/guides/MEMBERS.md lists the kinds.
import { pathOf } from './api.ts';

export type Item = {
  kind: string;
  id: string;
  on: string;
  title: string;
  detail: string;
  due: string;
};

/** Returns the page of a subject, such as "proposal/P-001" or "decision/lunch/pizza". */
export function pageOf(subject: string) {
  const [type, ...parts] = subject.split('/');
  return `/${pathOf(`${type}s`, ...parts)}`;
}

const capital = (text: string) => text.slice(0, 1).toUpperCase() + text.slice(1);
const poll = ({ id }: Item) => `/${pathOf('polls', id)}`;
const proposal = ({ id }: Item) => `/${pathOf('proposals', id)}`;

/** `what` is the reason for the item, `action` the text of its link, and `due` describes what happens at the deadline. Without `page`, the link
 * leads to the item's subject. */
const KINDS: Record<
  string,
  {
    what: string | ((detail: string) => string);
    action: string;
    due?: string;
    page?: (item: Item) => string;
  }
> = {
  vote: { what: 'Your vote is missing', action: 'Vote', due: 'closes', page: poll },
  quorum: {
    what: (detail) => `Too few have voted: ${detail}`,
    action: 'See who is missing',
    due: 'closes',
    page: poll,
  },
  question: { what: (detail) => `A question ${detail} waits for your answer`, action: 'Answer' },
  answered: { what: (detail) => `${capital(detail)} has an answer`, action: 'Read it' },
  mention: { what: (detail) => `A comment ${detail} mentions you`, action: 'Reply' },
  concern: {
    what: (detail) =>
      detail.startsWith('by') ? `A concern ${detail} is open` : `${capital(detail)} is open`,
    action: 'Settle it',
  },
  task: { what: 'A task of yours', action: 'Go to the task' },
  reassign: {
    what: (detail) => `A task needs another owner, because ${detail}`,
    action: 'Choose one',
  },
  review: { what: 'Your review is missing', action: 'Review', page: proposal },
  revise: {
    what: 'Your proposal came back for revision',
    action: 'Revise',
    page: ({ id }) => `/${pathOf('proposals', id, 'revise')}`,
  },
  plan: { what: 'This proposal needs tasks', action: 'Add a task', page: proposal },
  report: { what: 'A report on the work is due', action: 'Write it', page: proposal },
  stuck: {
    what: (detail) => `This proposal cannot go on: ${detail}`,
    action: 'Help it on',
    page: proposal,
  },
  meeting: {
    what: (detail) => (detail ? `The meeting ${detail}` : 'You are invited to this meeting'),
    action: 'See the agenda',
    due: 'begins',
  },
  apply: {
    what: (detail) => (detail ? `${detail}: you can apply again` : 'You can apply for membership'),
    action: 'Apply',
    page: () => '/submit',
  },
  applicant: {
    what: (detail) => `An applicant waits for you: ${detail}`,
    action: 'Decide',
    page: ({ id }) => `/${pathOf('members', id)}`,
  },
};

export function todoOf(item: Item): { what: string; action: string; due: string; page: string } {
  const {
    what = item.detail,
    action = 'Open',
    due = 'due',
    page = undefined,
  } = KINDS[item.kind] ?? {};
  return {
    what: typeof what === 'string' ? what : what(item.detail),
    action,
    due,
    page: page?.(item) ?? (item.on ? pageOf(item.on) : '/'),
  };
}
