// All members, loaded once for each tab. After an event only the changed members are loaded,
// because a cluster can have many thousands.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useState } from 'preact/hooks';
import { get } from './api.ts';
import { listen, type ClusterEvent } from './live.ts';
import { changesMember } from './people.ts';
import { errorOf } from './problem.ts';

const PAGE = 1000;
/** If more members change at once, loading all members is cheaper. */
const CHANGES_MOST = 50;

const NONE = { members: new Map<string, Api.Member>(), complete: false, problem: null };

let members = new Map<string, Api.Member>();
const listeners = new Set<() => void>();
let problem: Error | null = null;
let complete = false;
let loading: Promise<void> | null = null;
let stop = () => {};

const changed = () => {
  for (const listener of listeners) listener();
};

async function loadAll() {
  const found = new Map<string, Api.Member>();
  for (let after: string | undefined; ;) {
    const page = await get('members', { limit: PAGE, after });
    for (const member of page.items) found.set(member.id, member);
    if (!complete) {
      // shows the first members while the others are loading
      members = new Map(found);
      changed();
    }
    after = page.items.at(-1)?.id;
    if (!page.more || after === undefined) break;
  }
  members = found;
  complete = true;
}

/** Runs one job after the other, so that an old answer never replaces a newer one. */
function run(job: () => Promise<void>) {
  loading = (loading ?? Promise.resolve())
    .then(job)
    .then(
      () => {
        problem = null;
      },
      (error: unknown) => {
        problem = errorOf(error);
      },
    )
    .then(changed);
}

function update(events: ClusterEvent[] | null) {
  const ids = new Set(events?.filter(changesMember).map((event) => event.member));
  const isAdopted = events?.some(({ type }) => type === 'constitution.adopted');
  if (events === null || isAdopted || ids.size > CHANGES_MOST) run(loadAll);
  else if (ids.size > 0) {
    run(async () => {
      const news = await Promise.all([...ids].map((id) => get('members/{id}', { id })));
      for (const member of news) members.set(member.id, member);
      members = new Map(members);
    });
  }
}

/**
 * Returns the members that are loaded so far, by id, and whether these are all members. Loads
 * nothing until `wanted` is true.
 */
export function useMembers(wanted = true) {
  const [, render] = useState(0);
  useEffect(() => {
    if (!wanted) return undefined;
    const listener = () => render((count) => count + 1);
    if (listeners.size === 0) {
      stop = listen(update);
      run(loadAll);
    }
    listeners.add(listener);
    listener(); // members may have arrived between the rendering and this effect
    return () => {
      listeners.delete(listener);
      if (listeners.size === 0) stop();
    };
  }, [wanted]);
  return wanted ? { members, complete, problem } : NONE;
}
