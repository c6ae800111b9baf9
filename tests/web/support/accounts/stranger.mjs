// Reads a rendering of a decision as a stranger would, and says where it misleads. It knows English
// and arithmetic, and imports nothing of the product.

// The first pattern that matches gives the outcome.
const OUTCOMES = [
  ['no quorum', /\bno.quorum\b|quorum of \d+ missed/i],
  ['revision', /back for revision|to_revision|1 of \d+ .* vetoed, 1 needed to return/i],
  ['veto', /rejected.by.(a )?veto|1 of \d+ .* vetoed, 1 needed to reject/i],
  ['tied', /\btied\b|\ba tie\b(?! does not)/i],
  ['failed', /not adopted|\bfailed\b|status: rejected/i],
  ['passed', /\badopted\b|\bpassed\b|\bwon\b|chosen: |we decided|status: accepted|: \w+ ?$/im],
];

const number = (text) => Number(text.replaceAll(',', ''));

// Returns each pair of votes for and against that the text prints.
function pairsIn(text) {
  const patterns = [
    /\byes (\d+)(?: \([^)]*\))?, no (\d+)/gi,
    /(?:adopted|straw poll), (\d+) to (\d+)/gi,
    /(\d+) yes,? (?:to )?(\d+) no\b/gi,
    /\bYes: (?:\d+ votes?, weight )?(\d+)[^]*?\bNo: (?:\d+ votes?, weight )?(\d+)/g,
    /"yes": ?(\d+),\s*"no": ?(\d+)(?![^]*by weight)/g,
  ];
  const pairs = patterns.flatMap((pattern) =>
    [...text.matchAll(pattern)].map(([, yes, no]) => [number(yes), number(no)]),
  );
  // A terminal has a bar for each answer: "yes ### 1 (weight 5), and 2 by delegates".
  const bars = ['yes', 'no'].map((answer) =>
    new RegExp(
      String.raw`^ +${answer} [^\d\n]*(\d+)(?: \(weight (\d+)\))?(?:, and (\d+) by)?`,
      'm',
    ).exec(text),
  );
  if (bars.every(Boolean))
    pairs.push(bars.map(([, heads, weight, more = 0]) => Number(weight ?? heads) + Number(more)));
  return pairs;
}

const wordsOf = (text) => text.match(/[\p{L}\d]+/gu) ?? [];

// Returns true if the text has all words of `wanted`, in their order.
function hasWords(text, wanted) {
  const words = wordsOf(wanted);
  let found = 0;
  for (const word of wordsOf(text.replace(/\\[nt]/g, ' '))) if (word === words[found]) found += 1;
  return found >= words.length;
}

function* checkVotes(text, { votes, outcome, share }, isFull) {
  const pairs = pairsIn(text);
  const supports = [...text.matchAll(/(\d+) of \d+ (?:in favour|points)[^,]*, (\d+) needed/g)];
  if (isFull && votes && pairs.length + supports.length === 0) yield 'has no figures';
  for (const pair of pairs)
    if (votes && String(pair) !== String(votes)) yield `prints ${pair.join(' to ')}`;
  if (!['passed', 'failed'].includes(outcome)) return;
  for (const [whole, have, needed] of supports)
    if (number(have) >= number(needed) !== (outcome === 'passed')) yield `prints "${whole}"`;
  const namesThreshold = /needed|2\/3|two thirds|66\.?\d* ?%/i.test(text);
  if (share && pairs.length > 0 && !namesThreshold) yield 'does not say why a majority failed';
}

// Returns the places at which a name stands without anything that tells its bearers apart.
const bareNames = (text, name, ids) =>
  text.split('\n').filter((line) => {
    const isBare = new RegExp(String.raw`${name}(?!["”]? ?\\?\()`).test(line);
    return isBare && !ids.some((id) => line.includes(id)) && !/nomination of/i.test(line);
  });

function* checkOptions(text, { options, winner, figures }, isFull) {
  const [name, ...others] = Object.values(options);
  if (others.includes(name)) {
    const bare = bareNames(text, name, Object.keys(options));
    if (bare.length > 0) yield `does not tell the namesakes apart: ${bare[0].trim()}`;
    return;
  }
  const won = new RegExp(
    String.raw`(chosen|passed): (${winner}|${options[winner]})|(${winner}|${options[winner]})\W+won`,
    'i',
  );
  if (!won.test(text)) yield `does not say that ${winner} won`;
  for (const [id, figure] of Object.entries(isFull ? (figures ?? {}) : {})) {
    const printed = new RegExp(String.raw`(\b${id}|${options[id]})\b[^\d]{0,80}\b${figure}\b`);
    if (!printed.test(text)) yield `lacks the figure of ${id}`;
  }
}

function* checkTitle(text, decision) {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const isAlone = (line, i) =>
    line.includes(decision.title) && !/amended/i.test(lines.slice(i, i + 2).join(' '));
  if (decision.amendedTo && lines.some(isAlone)) yield 'has the old title alone';
  if (decision.isStraw && !/straw poll|bind nobody/i.test(text))
    yield 'hides that it is a straw poll';
}

// `kind` says how much the rendering promises: "line" is a row of a list, "figures" has the whole
// count, and "whole" also has the text. `names` are those of the members, by id.
export function faultsIn(text, decision, { kind, isPosted = false }, names) {
  const isFull = kind !== 'line';
  const faults = [...checkTitle(text, decision)];
  const outcome = OUTCOMES.find(([, pattern]) => pattern.test(text))?.[0];
  const isScoreOnly = decision.isStraw && !isFull;
  if (outcome !== decision.outcome && !isScoreOnly) faults.push(`reads as "${outcome}"`);
  faults.push(...(decision.options ? checkOptions : checkVotes)(text, decision, isFull));
  const adopted = decision.amendedTo ?? decision.body;
  if (kind === 'whole' && decision.outcome === 'passed' && adopted && !decision.amends)
    if (!hasWords(text, adopted)) faults.push('lacks adopted words');
  const { concerns, hidden, closesEarly } = decision;
  if (concerns && !text.includes(names[concerns]) && !text.includes(concerns))
    faults.push('does not say whom it concerns');
  if (isFull && hidden && !text.toLowerCase().includes(hidden))
    faults.push(`does not say that it was ${hidden}`);
  if (isFull && closesEarly && !/early/.test(text)) faults.push('hides the early close');
  if (isPosted && decision.votes) {
    const voter = Object.keys(decision.ballots).find((id) => text.includes(names[id]));
    if (voter || /\d+ \(\d+ (by proxy|member)|of [12] .* vetoed/.test(text))
      faults.push('shows how a member voted');
  }
  return faults;
}
