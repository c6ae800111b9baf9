// Words for the refusals that members meet in an ordinary year, by their reasons. They are loaded
// on demand, to keep first pages small.
import { t } from './language.tsx';

export const byReason = (): Partial<Record<string, string>> => ({
  attached_already: t('Wait until your earlier motion on this is decided.'),
  attached_not_now: t('Nothing can be added to this proposal now.'),
  candidate_declined: t('This member has withdrawn, so nobody else can nominate them.'),
  candidate_nominated: t('This member is a candidate already.'),
  election_has_seat: t('This member has a seat already.'),
  election_runs: t('An election is filling this seat. Nominate the member there.'),
  floor_not_held: t('The meeting has moved on meanwhile.'),
  floor_not_waiting: t('The meeting has moved on meanwhile.'),
  floor_taken: t('The meeting must deal with another motion first.'),
  group_full: t('No seat is vacant.'),
  group_held_already: t('This member has a seat already.'),
  group_not_held: t('This member does not hold that office.'),
  meeting_closed: t('The meeting is closed.'),
  meeting_in_session: t('The meeting is running. Close or adjourn it first.'),
  options_of_member_full: t('You can add only one candidate or text for each seat.'),
  track_max_open: t('Wait until one of your proposals of this kind is decided.'),
  track_needs_effects: t('A text is not enough here. Choose what it changes or replaces.'),
});
