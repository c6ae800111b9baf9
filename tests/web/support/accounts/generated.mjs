// Makes polls with seeded ballots, and checks that a rendering counts each member exactly once. It
// imports nothing of the product.
import { Random } from '../../../chaos/lib/random.mjs';

export const VOTERS = ['ada', 'bob', 'cy', 'di', 'ed', 'flo', 'gil'];
export const DELEGATES = { di: 'ada', ed: 'ada', flo: 'bob' };
export const NONE = 'Keep all as it is';
const ROLL = VOTERS.length + 1; // the chair never votes
const OPTIONS = ['elm', 'oak', 'ash'];

// Returns the fields of a question whose policy has this method.
export function questionFor({ method, none }, hasOptions) {
  const hasNone = method === 'approval' || (method === 'ranked' && none);
  const options = OPTIONS.map((id) => ({ id, title: id }));
  return { ...(hasOptions && { options }), ...(hasNone && { none: NONE }) };
}

function drawAnswer(random, { method, min, max, most }, hasOptions) {
  const score = () => random.between(Number(min), Number(max));
  if (random.chance(0.2)) return 'abstain';
  if (method === 'yesno') return random.pick(['yes', 'no']);
  if (method === 'score')
    return hasOptions ? Object.fromEntries(OPTIONS.map((id) => [id, score()])) : score();
  const order = random.shuffle([...OPTIONS]);
  return method === 'approval' ? order.slice(0, random.between(0, Number(most) || 2)) : order;
}

// Returns the answers by member. Some members do not vote.
export function drawBallots(seed, poll, rule, hasOptions) {
  const random = new Random(seed, poll);
  const voting = VOTERS.filter((member) => member === 'cy' || random.chance(0.6));
  return Object.fromEntries(voting.map((id) => [id, drawAnswer(random, rule, hasOptions)]));
}

function sumOf(ballots, delegates) {
  const own = Object.values(ballots);
  const carried = VOTERS.filter((id) => !(id in ballots) && delegates[id] in ballots).map(
    (id) => ballots[delegates[id]],
  );
  const abstained = own.filter((a) => a === 'abstain').length;
  const none = [...own, ...carried].filter((a) => Array.isArray(a) && a.length === 0).length;
  const absent = ROLL - own.length - carried.length;
  return { none, sum: [ROLL, own.length - abstained, abstained, carried.length, absent] };
}

// Returns [all, answered, abstained, represented, not voting] as the text says it.
function readSum(text) {
  const whole =
    /of (\d+) members, (\d+) answered(?:,| and) (\d+) abstained(?: in person, (\d+) voted by proxy)?, and (\d+) did not vote/i.exec(
      text,
    );
  if (whole) return whole.slice(1).map((figure) => Number(figure ?? 0));
  const [, voted, all] =
    /(\d+) of (\d+) (?:voted|answered|members)/.exec(text) ??
    /(\d+) of \d+ ballots answer.*?(\d+) members are on the roll/.exec(text) ??
    [];
  return [Number(all), Number(voted), 0, 0, all - voted];
}

export function* faultsInSum(rendering, { ballots, delegates }) {
  const text = rendering.replaceAll('\\', '').replace(/\s+/g, ' ');
  const { none, sum } = sumOf(ballots, delegates);
  if (String(readSum(text)) !== String(sum)) yield `counts ${readSum(text)}, and not ${sum}`;
  for (const [, absent] of text.matchAll(/(\d+) (?:members? )?did not vote/g))
    if (Number(absent) !== sum.at(-1)) yield `also says that ${absent} did not vote`;
  if (none > 0 && !new RegExp(String.raw`(${NONE}|\bnone\b)\D{0,60}${none}\b`).test(text))
    yield `hides the ${none} answers for none of these`;
}
