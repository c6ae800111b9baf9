// One occurrence of a meeting that repeats.
import type * as Api from 'conclave-client/answers.ts';
import { t } from '../lib/language.tsx';
import { dateTime } from '../lib/time.tsx';
import { Badge } from './parts.tsx';

/** Shows the regular time of an occurrence, and whether it is cancelled or moved. */
export const OccurrenceLine = ({
  occurrence: { status, at, regular, reason },
}: {
  occurrence: Api.Occurrence;
}) => (
  <>
    {dateTime(Number(regular))}{' '}
    {status === 'cancelled' && <Badge tone="bad">{t('Cancelled')}</Badge>}
    {status === 'moved' && (
      <Badge tone="accent">{t('Moved to {time}', { time: dateTime(Number(at)) })}</Badge>
    )}
    {reason && <small dir="auto">{reason}</small>}
  </>
);
