// Offers a passkey or a recovery code to a member who has neither, or only passkeys of a former
// site. The code for making them is loaded only then.
import { useRef } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { t, withKeySentences } from '../lib/language.tsx';
import { sparesInForce } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';
import { passkeysLeft } from '../lib/site.ts';
import { useWayBackDue } from '../lib/way_back.ts';

export function SpareOffer() {
  const { id, member } = useReader();
  const isDue = useWayBackDue(id);
  const hasNone =
    member?.spares !== undefined &&
    sparesInForce(member).every(
      ({ purpose, from }) => purpose === 'passkey' && Number(from) <= passkeysLeft(),
    );
  const isNeeded = isDue || hasNone;
  const wasNeeded = useRef(false);
  wasNeeded.current ||= isNeeded;
  const parts = useLoaded(wasNeeded.current ? 'spare keys' : null, () =>
    withKeySentences(import('./spare_keys.tsx')),
  );
  return member && parts.value && <parts.value.Offer member={member} isNeeded={isNeeded} />;
}

/** Reminds a newcomer who looks at a vote, and may leave without casting a ballot. */
export const SpareReminder = () =>
  useWayBackDue(useReader().id) && (
    <p class="note">
      <a href="/">{t('Before you leave, keep a way back in.')}</a>
    </p>
  );
