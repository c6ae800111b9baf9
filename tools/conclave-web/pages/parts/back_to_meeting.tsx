// Leads back to a running meeting from the motions and ballots that a member has opened from it.
import { t } from '../lib/language.tsx';

let visited: { page: string; untilMs: number } | null = null;

/** Remembers the running meeting that the member looks at. null forgets it. */
export function rememberMeeting(meeting: typeof visited) {
  visited = meeting;
}

export const BackToMeeting = ({ path }: { path: string }) =>
  visited &&
  visited.untilMs > Date.now() &&
  /^\/(polls|proposals|decisions)\//.test(path) && (
    <div>
      <a class="button" href={visited.page}>
        {t('Back to the meeting')}
      </a>
    </div>
  );
