// Says what a common refusal means for the member, and what to do next. The codes are those of
// include/conclave/codes.h. The cluster's own sentences are in English, and written for operators.
import { language, t } from './language.tsx';

/** The codes whose sentences the pages write themselves, in the reader's language. */
const OWN_CODES = ['', 'key_locked'];

/** Matches generated ids, and the terms of the command line. */
const TECHNICAL = /`|\b(clusters?|tracks?|effects|conclave)\b|"([amvP]-|election\.)|-\d\d-\d\d"/;

/** Returns a translated sentence to stand above the cluster's English one. */
function generalAdvice(code: string, message: string) {
  if (OWN_CODES.includes(code) || (language === 'en' && !TECHNICAL.test(message))) return undefined;
  if (code === 'not_found') return t('This was not found. Check the address, or search for it.');
  return language === 'en'
    ? t('This is not possible. The reason is below.')
    : t('This did not work. The server gives its reason only in English.');
}

/** Returns the sentences for a code, or undefined if the cluster's own sentence says more. */
export function adviceFor(code: string, reason = '', message = '') {
  switch (code) {
    case 'unreachable':
      return t('The server cannot be reached. Check your connection, and try again.');
    case 'no_leader':
    case 'not_leader':
    case 'shutting_down':
    case 'halted':
    case 'disk_full':
      return t('Our servers cannot record anything at the moment. Try again in a minute.');
    case 'busy':
    case 'rate_limited':
      return t('Too much is happening at once. Wait a moment, and try again.');
    case 'unknown_outcome':
      return t('We don’t know yet whether this arrived. Try again: it will count only once.');
    case 'expired':
    case 'not_after_too_far':
      return t('This took too long to arrive. Check the clock of this device, and try again.');
    case 'not_supported':
    case 'unknown_kind':
      return t('Our servers cannot do this yet. Ask whoever runs them for an upgrade.');
    case 'unknown_author':
      return t('You’re not a member yet. Ask an officer for an invitation.');
    case 'bad_signature':
    case 'key_revoked':
      return t('This device is no longer signed in as you. Sign in again.');
    case 'not_active':
      return t('You are not an active member at the moment. An officer can tell you why.');
    case 'not_chair':
      return t('You don’t have the power to do this. Ask an officer, or propose it to everybody.');
    case 'not_author':
      return t('Only its author or an officer may do this. Ask one of them.');
    case 'not_on_roll':
      return t('You cannot take part in this vote. Who votes was fixed when it opened.');
    case 'not_reviewer':
      return t('You are not one of the reviewers. You can write a comment instead.');
    case 'poll_closed':
      return t('This vote has closed. Its page shows the result.');
    case 'ballot_final':
      return t('You have voted already, and in this vote a ballot cannot be changed.');
    case 'false_key':
      return t('The key of this vote failed its check, so you cannot vote here. Tell the others.');
    case 'wrong_cluster':
      return t('Our records were restored from a backup meanwhile. Please do this again.');
    case 'last_chair':
      return reason === 'leave_last'
        ? t('You are the last member. Let a successor join first, or have our servers stopped.')
        : t('We need at least one chair. Make somebody else a chair first.');
    case 'empty_roll':
      return t('Nobody could take part in this vote. Choose other voters, or invite people first.');
    case 'unknown_poll':
      return t('There is no such vote. Check the address, or search for its title.');
    case 'unknown_proposal':
      return t('There is no such proposal. Check the address, or search for its title.');
    case 'unknown_member':
      return t('There is no such member. Look for their name under People.');
    default:
      return generalAdvice(code, message);
  }
}
