// Offers a passkey or a recovery code to a member who has neither. The code for making them is
// loaded only then.
import { useRef } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { sparesInForce } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';

export function SpareOffer() {
  const { member } = useReader();
  const isNeeded = member?.spares !== undefined && sparesInForce(member).length === 0;
  const wasNeeded = useRef(false);
  wasNeeded.current ||= isNeeded;
  const parts = useLoaded(
    wasNeeded.current ? 'spare keys' : null,
    () => import('./spare_keys.tsx'),
  );
  return member && parts.value && <parts.value.Offer member={member} isNeeded={isNeeded} />;
}
