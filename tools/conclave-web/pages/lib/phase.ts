// Where a poll stands. A sealed or secret poll is `open` until its trustees have opened it, which
// is after its last ballot.
import type * as Api from 'conclave-client/answers.ts';

type Hiding = Pick<Api.PollSummary, 'hidden'>;

/** Returns true if voting is over, but the ballots are not counted yet. */
export const isOpening = ({ hidden }: Hiding) => hidden?.phase === 'opening';

/** Returns true if the first ballots of a poll with one revision are public. */
export const isSecondRound = ({ hidden }: Hiding) => hidden?.round === '2';

/** Returns true if members can vote now, or as soon as the trustees have made the key. */
export const isVoting = (poll: Api.PollSummary) => poll.state === 'open' && !isOpening(poll);
