# The constitution of the Nix project, as far as docs/reference/CLAUSES.md says (X1 and onwards).
# It follows doc/constitution.md of https://github.com/NixOS/org, which names no durations of votes.
title: Constitution of Nix
reads: public
default_category: decision

groups:
  steering: {seats: 7, term: 730d, cap: 1, max_terms: 2, initial: []}
  board: {seats: 5, term: 730d, initial: []}
  election-committee: {excludes: [steering], initial: []}
  voters: {initial: []}
  moderators: {initial: []} # stands for the teams to which the committee delegates

powers:
  register: [election-committee]
  group:voters: [election-committee]
  moderate: [moderators]
  nodes: [board]

policies:
  majority: {method: yesno, conditions: ["yes > 1/2 of seats"]}
  supermajority: {method: yesno, conditions: ["yes >= 2/3 of seats"]}
  unanimity: {method: yesno, conditions: ["yes >= seats"]}
  reelection: {method: yesno, conditions: ["no + abstain + missing < 1/2 of seats"]}
  board-majority: {method: yesno, pass: [1, 2, ">"]}
  board-unanimity: {method: yesno, conditions: ["yes >= roll"]}
  ninety-percent: {method: yesno, pass: [9, 10, ">="]}
  amendment:
    method: yesno
    conditions: ["yes in steering >= 2/3 of seats in steering"]
  amendment-with-board:
    method: yesno
    conditions: ["yes in steering >= 2/3 of seats in steering", "yes in board > no in board"]
  election: {method: ranked, unranked: last} # a group with a cap cannot use stv

tracks:
  decision:
    from: [steering]
    categories: [decision]
    may: ["group:moderators"]
    steps: [{name: vote, kind: vote, by: [steering], policy: majority, open_for: 7d}]

  ban:
    from: [steering]
    effects: [{member.update: {id: $member, status: suspended}}]
    steps: [{name: vote, kind: vote, by: [steering], policy: majority, open_for: 7d}]

  shared-policy:
    from: [steering, board]
    categories: [shared-policy]
    steps:
      - {name: steering, kind: vote, by: [steering], policy: majority, open_for: 7d}
      - {name: board, kind: vote, by: [board], policy: board-majority, open_for: 7d}

  appoint-to-board:
    from: [board]
    effects: [{group.elect: {group: board, members: [$member]}}]
    steps:
      - {name: vote, kind: vote, by: [board], policy: board-majority, open_for: 7d}
      - {name: objections, kind: review, by: [steering], conditions: ["object <= 1/2 of seats"],
         at_least: 7d}
      - {name: enact, kind: enact}

  renew-on-board:
    from: [board]
    effects: [{group.elect: {group: board, members: [$member]}}]
    steps:
      - {name: vote, kind: vote, by: [board], policy: board-majority, open_for: 7d}
      - {name: objections, kind: review, by: [steering], conditions: ["object < 2/3 of seats"],
         at_least: 7d, routes: {done: enact, objected: override}}
      - {name: override, kind: vote, by: [board], policy: board-unanimity, open_for: 7d}

  remove-from-board:
    from: [steering, board]
    effects: [{group.remove: {group: board, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [board], policy: board-majority, open_for: 7d}]

  remove-from-steering:
    from: [steering]
    effects: [{group.remove: {group: steering, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [steering], policy: supermajority, open_for: 7d}]

  election-committee:
    from: [steering]
    may: ["group:election-committee"]
    steps: [{name: vote, kind: vote, by: [steering], policy: supermajority, open_for: 7d}]

  values:
    from: [steering]
    categories: [values]
    steps: [{name: vote, kind: vote, by: [voters], policy: ninety-percent, open_for: 14d}]

  values-wording:
    from: [steering]
    categories: [values-wording]
    steps: [{name: vote, kind: vote, by: [steering], policy: unanimity, open_for: 7d}]

  election:
    elects: {group: steering, before: 42d}
    steps:
      - {name: nominations, kind: discussion, at_least: 21d, at_most: 21d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [voters], policy: election, open_for: 14d}

  nominate:
    from: [voters]
    effects: [{option.add: {member: $author}}]
    steps:
      - {name: endorsements, kind: review, by: [voters], self_review: true, within: 14d,
         conditions: ["approve >= 4 by affiliation"]}
      - {name: conduct, kind: review, by: [steering], conditions: ["object < 2/3 of roll"],
         at_least: 3d, routes: {objected: reject}}

  special-election:
    from: [steering]
    effects: [{group.call-election: {group: steering, seats: vacant, term: rest}}]
    steps: [{name: vote, kind: vote, by: [steering], policy: majority, open_for: 7d}]

  reelection:
    from: [steering]
    effects: [{group.call-election: {group: steering, seats: all, term: rest}}]
    steps: [{name: vote, kind: vote, by: [steering], policy: reelection, open_for: 7d}]

  amend:
    from: [steering, board]
    categories: [amendment, amendment-about-board]
    may: [rules]
    steps:
      - {name: vote, kind: vote, by: [steering, board], policy: amendment, open_for: 7d,
         policies: {amendment-about-board: amendment-with-board}}
