// The commands of `bench/run years` that a hive seldom needs. Meter.script explains the lines.
import { HOUR_MS } from './hive.mjs';
import { Life } from './life.mjs';

const POLLS_AND_PROPOSALS = `
  leader: poll open day --title Day --option mon --option tue --option wed --policy approval --for 1h
  leader: poll extend day --for 1h
  leader: poll withdraw day --question day --option wed
  leader: poll cancel day --reason Mistake --json
  leader: request $request
  model-1: delegate --nobody
  model-1: delegate --end
  model-1: proposal submit joint --title Joint --body Text --category routine
  model-1: proposal share joint --to model-2
  model-2: proposal decline joint
  model-1: proposal share joint --to model-3
  model-3: proposal join joint
  model-1: proposal transfer joint --to model-4
  leader: proposal second joint
  model-4: proposal withdraw joint
  leader: proposal move $WORKING --to done --why Finished`;

const COMMENTS = `
  model-1: comment add meeting/questions '@leader Why?' --kind question --json
  model-1: comment edit $comment '@leader Whence?'
  leader: comment acknowledge $comment
  model-1: comment resolve $comment
  model-1: comment reopen $comment
  leader: comment hide $comment --reason Rude
  leader: comment unhide $comment
  leader: text withhold Whence --ground other --yes
  leader: text restore 1
  model-1: comment add meeting/questions Whither --json
  leader: text withhold --entry $index --ground other --yes
  leader: member clean-up model-1 --since 2h --reason Wild`;

const MEETINGS = `
  leader: meeting skip friday friday
  leader: meeting restore friday friday
  leader: meeting call weekly Weekly --at 2099-01-01T10:00Z --repeat weekly
  leader: meeting move weekly 2099-01-08 --at 2099-01-09T10:00Z
  leader: meeting write-minutes monday Corrected --base 1
  leader: meeting attend monday
  leader: meeting leave monday`;

const KEYS = `
  model-5: login $ENDPOINT --key model-5.key --keep-current
  model-5: key request model-5 --name phone --key phone.key --json
  model-5: key add $request --yes
  model-5: key remove phone
  model-5: key link
  model-5: key code --json
  model-5: key restore --key laptop.key <<< $code
  model-6: recovery request model-6 --key recovered.key --json
  leader: recovery effect $request --letters $check_letters
  leader: recovery confirm $request --letters $check_letters
  leader: recovery withdraw model-6
  leader: recovery confirm $request --letters $check_letters
  reviewer: recovery confirm model-6 --letters $check_letters
  model-6: recovery stop`;

const MEMBERS = `
  leader: link open > open.link
  leader: join --name Ada --key ada.key < open.link --json
  leader: link answer $id applicant
  leader: link close 1
  leader: member admit bob --public-key $NEW_KEY --status applicant
  leader: member update model-7 --add-group architects
  model-7: group resign architects
  model-7: member affiliate Acme
  model-7: member describe --hours 20
  model-7: member rename Seven
  leader: departure record model-8 --reason Silent
  reviewer: departure record model-8 --reason Silent
  model-8: departure object model-8`;

// The template has no use for the commands below, so the hive first adds this to its rules.
const MORE_RULES = {
  reads: 'confirm_joins: true',
  groups: '  council: {pause: true, initial: [model-1, model-2]}\n  board: {seats: 1, term: 365d}',
  powers: '  rules: [leader, reviewer]\n  membership: [leader, reviewer]\n  preside: [leader]',
  tracks: `
  motion:
    categories: [motion]
    steps:
      - {name: debate, kind: discussion, at_least: 2m, at_most: 1h, meeting: {notice: 1h}}
      - {name: vote, kind: vote, policy: majority, open_for: 5m, meeting: {notice: 1h}}
  text:
    categories: [text]
    steps:
      - {name: debate, kind: discussion, at_least: 7d, at_most: 7d, takes: [reword, postpone]}
      - {name: vote, kind: vote, policy: majority, open_for: 7d}
  contest:
    categories: [contest]
    steps:
      - {name: debate, kind: discussion, at_least: 7d, at_most: 7d, takes: [rival]}
      - {name: vote, kind: vote, policy: approval, open_for: 7d}
  election:
    elects: {group: board, before: 42d}
    steps:
      - {name: names, kind: discussion, at_least: 7d, at_most: 7d, late: next, takes: [nominate]}
      - {name: vote, kind: vote, policy: approval, open_for: 7d}
  reword:
    effects: [{proposal.amend: {}}]
    steps: [{name: second, kind: review, by: [members], approvals: 1, within: 1d}]
  postpone:
    effects: [{proposal.move: {to: postpone}}]
    steps: [{name: second, kind: review, by: [members], approvals: 1, within: 1d}]
  rival: {effects: [{option.add: {}}], steps: []}
  nominate: {effects: [{option.add: {member: $member}}], steps: []}`,
};

const UNDER_MORE_RULES = `
  model-1: group pause council
  model-1: group return council
  leader: invite --name Cyd --id cyd > cyd.link
  leader: join --key cyd.key < cyd.link --json
  reviewer: member confirm cyd $check_letters
  model-1: proposal submit text --title Text --body Text --category text
  model-2: proposal amend text --body Better --yes
  model-3: proposal motion text postpone --id later --yes
  model-4: proposal second later --yes
  model-1: proposal submit contest --title Contest --body Text --category contest
  model-2: proposal rival contest --title Rival --body Other --yes
  model-2: proposal nominate election.board.1 model-2 --yes
  model-1: proposal submit motion --title Motion --body Text --category motion`;

const LAST = `
  model-1: proposal repeat text
  leader: constitution apply team.yaml --yes
  model-9: member rotate-key
  model-10: member leave --yes
  model-11: member revoke model-11`;

// Begins on a Tuesday, at the hour of the meetings.
async function preside(meter) {
  const { hive } = meter;
  hive.setTime(hive.now + 24 * HOUR_MS);
  await hive.submit('leader', 'meeting.attend', { id: 'wednesday' });
  await meter.script('leader: meeting next wednesday');
  hive.setTime(hive.now + HOUR_MS / 10);
  await meter.script('leader: meeting vote wednesday\nleader: meeting close wednesday');
  hive.setTime(hive.now + 48 * HOUR_MS);
  await hive.submit('leader', 'meeting.attend', { id: 'friday' });
  await meter.script("leader: meeting adjourn friday --at 'in 24 hours'");
}

export async function rare(meter) {
  const { hive } = meter;
  const { items } = await hive.ask('proposal.list', { underway: true, limit: 1000 });
  Object.assign(hive.examples, {
    WORKING: items.find(({ step }) => step.name === 'execution').id,
    ENDPOINT: hive.endpoint,
    NEW_KEY: hive.keyFile('bob'),
  });
  await meter.script(POLLS_AND_PROPOSALS + COMMENTS + MEETINGS + KEYS + MEMBERS);
  await new Life(hive).addRules(MORE_RULES);
  await meter.script(UNDER_MORE_RULES);
  await preside(meter);
  await meter.script(LAST);
}
