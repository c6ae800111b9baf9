// One occurrence of a meeting that repeats.
import type * as Api from '../lib/answers.d.ts';
import { dateTime } from '../lib/time.tsx';
import { Badge } from './parts.tsx';

/** Shows the regular time of an occurrence, and whether it is cancelled or moved. */
export const OccurrenceLine = ({
  occurrence: { status, at, regular, reason },
}: {
  occurrence: Api.Occurrence;
}) => (
  <>
    {dateTime(Number(regular))} {status === 'cancelled' && <Badge tone="bad">Cancelled</Badge>}
    {status === 'moved' && (
      <>
        <Badge tone="accent">Moved</Badge> to {dateTime(Number(at))}
      </>
    )}
    {reason && (
      <>
        <br />
        <span class="quiet small">{reason}</span>
      </>
    )}
  </>
);
