// The button with which a member passes this device on.
import { handTo, useGuests } from '../lib/guests.ts';
import { t } from '../lib/language.tsx';
import { isBorrowed } from '../lib/storage.ts';
import { Action } from './parts.tsx';

export function NextVoter({ member }: { member: string }) {
  const { guests } = useGuests();
  const guest = isBorrowed() ? guests.get(member) : undefined;
  const passOn = async () => {
    if (guest) await (await import('../lib/borrowing.ts')).lock(guest);
    else await handTo('');
  };
  return (
    <Action kind={guests.size > 0 ? 'main' : ''} run={passOn}>
      {guests.size > 0 ? t('Next voter') : t('Lend this device')}
    </Action>
  );
}
