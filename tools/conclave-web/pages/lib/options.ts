// Questions with several options: the names of the options, and who leads or has won.

/** The id of "none of these" in rankings. */
export const NONE = 'none';

/** a question or its tally, as the API answers it */
type Question = any;

/** Returns the title of an option, or of "none of these". */
export const titleOf = ({ options, none }: Question, id: string): string =>
  options.find((option: { id: string }) => option.id === id)?.title ?? (id === NONE ? none : id);

const NAMES_MOST = 10;

/** Returns the titles of options in quotes: “A fox”, “An owl” and “A cat”. */
export function namesOf(question: Question, ids: string[]) {
  const names = ids.map((id) => `“${titleOf(question, id)}”`);
  if (names.length > NAMES_MOST)
    return `${names.slice(0, NAMES_MOST).join(', ')} and ${names.length - NAMES_MOST} more`;
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names.join('');
}

/** What happened to the leading options, by outcome: in a closed poll, and in one that is still open. */
const ENDS: Record<string, [string, string]> = {
  passed: ['won', 'would win if the poll closed now'],
  no_quorum: [
    'came first, but too few members voted, so nothing is decided',
    'would come first, but too few members have voted so far',
  ],
  rejected_by_veto: [
    'came first, but vetoes reject the result; no other option moves up',
    'would come first, but vetoes would reject the result',
  ],
  to_revision: [
    'came first, but vetoes send the question back; no other option moves up',
    'would come first, but vetoes would send the question back',
  ],
  experts_missing: [
    'came first, but lacks the approval of experts; no other option moves up',
    'would come first, but lacks the approval of experts',
  ],
};

/** Returns why no option has passed. */
function failureOf({ method, none }: Question) {
  if (method === 'approval') return 'No option has enough votes.';
  if (method === 'score') return 'No option has a high enough average.';
  return none ? `Not enough voters prefer an option to “${none}”.` : 'Nobody ranked an option.';
}

/** Returns the tie for seats that no rule resolves, if there is one. */
export const openTieOf = ({ result }: Question) =>
  result.ties.find(({ by }: any) => by === 'nobody');

/** Returns the words that follow the winners if a rule for ties may have decided a seat. Nodes of earlier releases send no `tiebreaks`. */
function tiebreakWords({ tiebreaks, result, verdict }: Question) {
  const rules = (tiebreaks ?? result.ties).map(({ by }: any) => by);
  if (verdict.outcome === 'no_quorum') return '';
  if (rules.includes('listed')) return ' A tie was broken by the listed order.';
  return rules.includes('earlier stage')
    ? ' A tie was broken by an earlier stage of the count.'
    : '';
}

/** Returns whether an option has the share to pass. In a question that failed, as many votes are then against it as for it. */
function hasEvenVotes({
  options,
  none,
  rule: { pass },
  result: { approvals, of, pairs },
}: Question) {
  if (!pass || !(approvals || none)) return false;
  return options.some(({ id }: { id: string }) => {
    const votes = BigInt(approvals ? approvals[id] : pairs[id][NONE]);
    const lead =
      votes * BigInt(pass[1]) -
      (approvals ? BigInt(of) : votes + BigInt(pairs[NONE][id])) * BigInt(pass[0]);
    return votes > 0n && (pass[2] === '>' ? lead > 0n : lead >= 0n);
  });
}

/** Says in a sentence how a question with several options ended, or would end now. */
export function endWords(tally: Question, open: boolean) {
  const {
    method,
    verdict: { outcome },
    result: { leading, sure },
    seats,
  } = tally;
  if (outcome === 'cancelled') return 'A chair cancelled the poll.';
  if (outcome === 'tied') {
    const tie = openTieOf(tally);
    const others = sure.length > 0 ? ` ${namesOf(tally, sure)} would have a seat in any case.` : '';
    return `${namesOf(tally, tie.options)} are tied for ${tie.seats === '1' ? 'one seat' : `${tie.seats} seats`}${open ? ' now' : ', so nothing is decided'}.${others}`;
  }
  if (method === 'stv' && open)
    return 'Only first choices are known so far: the votes move on when the poll closes.';
  if (outcome === 'failed')
    return `${failureOf(tally)}${hasEvenVotes(tally) ? ' A tie does not pass.' : ''}`;
  if (leading.length === 0)
    return open ? 'Too few members have voted so far.' : 'Too few members voted.';
  const left = outcome === 'passed' ? Number(seats) - leading.length : 0;
  const free =
    left > 0
      ? ` ${left === 1 ? 'One seat stays' : `${left} seats stay`} open, because no other option passes.`
      : '';
  return `${namesOf(tally, leading)} ${ENDS[outcome]?.[open ? 1 : 0] ?? outcome}.${tiebreakWords(tally)}${free}`;
}
