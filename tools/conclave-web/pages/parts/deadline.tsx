// The remaining time of a poll.
import { useEffect, useState } from 'preact/hooks';
import { dayAndTime, TimeIn } from '../lib/time.tsx';

const MINUTE_MS = 60_000;

/**
 * Shows "closes in 2 hours". The text is updated every half minute, and every second during the
 * last two minutes.
 */
export function Deadline({ at, isExact = false }: { at: string; isExact?: boolean }) {
  const [, render] = useState(0);
  const left = Number(at) - Date.now();
  useEffect(() => {
    const timer = setTimeout(
      () => render((count) => count + 1),
      Math.abs(left) > 2 * MINUTE_MS ? MINUTE_MS / 2 : 1000,
    );
    return () => clearTimeout(timer);
  });
  return (
    <span>
      <TimeIn id={left > 0 ? 'time.closes' : 'time.over'} at={at} />
      {isExact && ` (${dayAndTime(Number(at))})`}
    </span>
  );
}
