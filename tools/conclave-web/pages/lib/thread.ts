// Loads the comments on a subject in parts. A page shows consecutive comments of the thread, and
// those that arrive while it is open.
import type * as Api from 'conclave-client/answers.ts';
import type { Params } from 'conclave-client/gateway.ts';
import { useEffect, useRef, useState } from 'preact/hooks';
import { get } from './api.ts';
import { listen, type ClusterEvent } from './live.ts';
import { errorOf } from './problem.ts';

/**
 * A comment, `first`, with its direct and indirect replies. If `first` replies to a comment that is
 * not shown, `answers` is that comment's number.
 */
type Group = { first: Api.Comment; replies: Api.Comment[]; answers: string | null };

export const PAGE = 50;
const LIST_MAX = 1000;

const byNumber = (a: Api.Comment, b: Api.Comment) => Number(a.comment) - Number(b.comment);

/**
 * Groups replies below the first comment of their conversation. A new reply can appear above the
 * text that somebody reads. Browsers then keep this text at its place (scroll anchoring).
 * `comments` must be ordered by number.
 */
export function groupsOf(comments: Api.Comment[]): Group[] {
  const groups = new Map<string, Group>();
  const ordered: Group[] = [];
  for (const comment of comments) {
    const group = comment.reply_to === null ? undefined : groups.get(comment.reply_to);
    if (group) group.replies.push(comment);
    const own = group ?? { first: comment, replies: [], answers: comment.reply_to };
    if (!group) ordered.push(own);
    groups.set(comment.comment, own);
  }
  return ordered;
}

/** The displayed part of a thread. Its requests run one after the other. */
class Part {
  /** Consecutive comments of the thread. */
  items: Api.Comment[] = [];
  /** The reader's own new comments, which may be outside of this part. */
  own = new Map<string, Api.Comment>();
  /** The numbers of other members' comments that arrived while the page was open. */
  late = new Set<string>();
  total = 0;
  /** The reader's id. The reader's own comments are never in `late`. */
  me = '';
  loaded = false;
  problem: Error | null = null;
  last: Promise<void> = Promise.resolve();

  constructor(
    readonly on: string,
    private readonly changed: () => void,
  ) {}

  run(job: () => Promise<void>) {
    this.last = this.last
      .then(job)
      .then(
        () => {
          this.problem = null;
        },
        (error: unknown) => {
          this.problem = errorOf(error);
        },
      )
      .then(this.changed);
    return this.last;
  }

  get before() {
    return this.items.length === 0 ? 0 : Number(this.items[0].place) - 1;
  }

  get after() {
    const last = this.items.at(-1);
    return last ? this.total - Number(last.place) : 0;
  }

  async list(params: Params) {
    return (await get('comments', { on: this.on, limit: PAGE, ...params })).items;
  }

  async count() {
    const { comments, hidden } = await get('comments/count', { on: this.on });
    this.total = Number(comments) + Number(hidden);
  }

  showLatest() {
    return this.run(async () => {
      await this.count();
      this.items = await this.list({ last: PAGE });
      this.loaded = true;
    });
  }

  /** Shows the comment with this number and the following ones, unless it is already displayed. */
  showFrom(number: string) {
    return this.run(async () => {
      if (this.loaded && this.shown.some(({ comment }) => comment === number)) return;
      await this.count();
      this.items = await this.list({ after: Number(number) - 1 });
      this.loaded = true;
    });
  }

  showEarlier() {
    return this.run(async () => {
      const first = this.before + 1;
      const found = await this.list({ last: this.total - first + 1 + PAGE });
      this.items = [...found.filter(({ place }) => Number(place) < first), ...this.items];
    });
  }

  showLater() {
    return this.run(async () => {
      this.items = [...this.items, ...(await this.list({ after: this.items.at(-1)?.comment }))];
    });
  }

  /** Shows a new comment of the reader. */
  showOwn(number: string) {
    return this.run(async () => {
      this.own.set(number, await get('comments/{comment}', { comment: number }));
    });
  }

  /** Loads the comments that these events of the thread have added or changed. */
  update(events: ClusterEvent[]) {
    return this.run(async () => {
      const atEnd = this.after === 0;
      const changed = new Set(
        events.filter((event) => event.type === 'comment.changed').map(({ comment }) => comment),
      );
      const known = new Map(this.shown.map((comment) => [comment.comment, comment]));
      for (const number of changed) {
        if (known.has(number)) this.replace(await get('comments/{comment}', { comment: number }));
      }
      if (!events.some(({ type }) => type === 'comment.added')) return;
      await this.count();
      if (!atEnd) return;
      const found = await this.list({ after: this.items.at(-1)?.comment });
      for (const { comment, author } of found) {
        if (author !== this.me) this.late.add(comment);
      }
      this.items = [...this.items, ...found];
    });
  }

  /** Reloads the displayed comments. Needed after events were missed. */
  reload() {
    return this.run(async () => {
      await this.count();
      const wanted = Math.min(Math.max(this.items.length, PAGE), LIST_MAX);
      this.items = await this.list(
        this.items.length === 0
          ? { last: PAGE }
          : { after: Number(this.items[0].comment) - 1, limit: wanted },
      );
    });
  }

  replace(comment: Api.Comment) {
    this.items = this.items.map((each) => (each.comment === comment.comment ? comment : each));
    if (this.own.has(comment.comment)) this.own.set(comment.comment, comment);
  }

  /** Returns the displayed comments, ordered by number. */
  get shown(): Api.Comment[] {
    const numbers = new Set(this.items.map(({ comment }) => comment));
    return [
      ...this.items,
      ...[...this.own.values()].filter(({ comment }) => !numbers.has(comment)),
    ].sort(byNumber);
  }
}

/**
 * Returns the displayed part of a thread: the latest comments, or those from `number` on. `me` is
 * the reader's id, or ''.
 */
export function useThread(on: string, number: string | null, me: string) {
  const [, render] = useState(0);
  const part = useRef<Part | null>(null);
  if (part.current?.on !== on) part.current = new Part(on, () => render((count) => count + 1));
  const { current } = part;
  current.me = me;
  useEffect(() => {
    return listen((events) => {
      const mine = events?.filter((event) => event.type.startsWith('comment.') && event.on === on);
      if (!mine) current.reload();
      else if (mine.length > 0) current.update(mine);
    });
  }, [on]);
  useEffect(() => {
    if (number) part.current?.showFrom(number);
    else if (!part.current?.loaded) part.current?.showLatest();
  }, [on, number]);
  return part.current;
}
