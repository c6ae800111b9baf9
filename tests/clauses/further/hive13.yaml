# The bylaws of the makerspace Hive13, as far as docs/reference/CLAUSES.md says (M1 and onwards).
# It follows bylaws.md of https://github.com/Hive13/bylaws-and-addenda. The president and the
# secretary stand for the six officers, whose rules are the same.
title: Bylaws of Hive13
reads: members
default_category: motion

groups:
  directors: {seats: 7, term: 365d, holdover: 365d, member_for: 90d, initial: []}
  president: {seats: 1, term: 365d, holdover: 365d, member_for: 90d, initial: []}
  secretary: {seats: 1, term: 365d, holdover: 365d, member_for: 90d, initial: []}
  wardens: {member_for: 120d, initial: []}
  visitors: {initial: []} # those who have used their badge in the last 90 days

powers:
  register: &leaders [directors, president, secretary]
  group:visitors: [secretary]
  nodes: [secretary]
  meetings: [president]

policies:
  motion: {method: yesno, pass: [1, 2, ">"]}
  majority:
    method: yesno
    conditions: ["present >= 1/2 of roll in visitors else no_quorum", "yes > no"]
  two-thirds: {method: yesno, pass: [2, 3, ">="], quorum: [1, 2, heads]}
  three-quarters:
    method: yesno
    conditions: ["present >= 1/2 of roll in visitors else no_quorum", "yes > 3/4 of yes + no"]
  election:
    method: approval
    pass: [0, 1, ">="]
    conditions: ["present >= 1/2 of roll in visitors else no_quorum"]
  board: {method: yesno, conditions: ["present >= 1/2 of roll else no_quorum", "yes > no"]}
  two-thirds-of-all: {method: yesno, conditions: ["yes >= 2/3 of roll"]}

tracks:
  motion:
    categories: [motion]
    steps: [{name: vote, kind: vote, policy: motion, open_for: 1h, meeting: {}}]

  membership-vote:
    categories: [merger, dissolution, standing-rules]
    may: [meetings]
    steps:
      - &members {name: vote, kind: vote, policy: majority, open_for: 1h, meeting: {notice: 72h}}

  board:
    from: [directors]
    categories: [board]
    may: ["group:wardens", meetings]
    steps:
      - &board {name: board, kind: vote, by: [directors], policy: board, open_for: 1h,
                meeting: {notice: 5d}}

  interim-director:
    from: [directors]
    effects: [{group.add: {group: directors, members: [$member]}}]
    steps: [*board]

  dues:
    from: *leaders
    categories: [dues, warden-budget]
    steps: [*board, *members]

  join:
    admits: true
    steps:
      - &leader {name: signature, kind: review, by: *leaders, approvals: 1, objections: ignore,
                 within: 30d}

  expel-by-leaders:
    from: *leaders
    effects: [{member.update: {id: $member, status: retired}}]
    recuse: true
    steps:
      - *leader
      - {name: vote, kind: vote, by: *leaders, policy: two-thirds-of-all, open_for: 1h,
         meeting: {notice: 5d}}
      - {name: enact, kind: enact, after: 3d}

  expel:
    effects: [{member.update: {id: $member, status: retired}}]
    recuse: true
    steps:
      - {name: hearing, kind: discussion, at_least: 3d, at_most: 3d, late: next}
      - {name: vote, kind: vote, policy: three-quarters, open_for: 1h, meeting: {notice: 72h}}

  suspend:
    from: *leaders
    effects: [{member.update: {id: $member, status: suspended}}]
    steps: [{name: vote, kind: vote, by: *leaders, policy: board, open_for: 1h}]

  suspend-at-once:
    from: *leaders
    effects: [{member.update: {id: $member, status: suspended}}]
    steps: [*leader]

  lift-by-board:
    from: [directors]
    effects: [{member.update: {id: $member, status: active}}]
    steps: [*board]

  lift:
    effects: [{member.update: {id: $member, status: active}}]
    steps: [{name: vote, kind: vote, policy: three-quarters, open_for: 1h, meeting: {notice: 72h}}]

  special-meeting:
    may: [meeting.call]
    steps:
      - {name: petition, kind: review, by: [members], self_review: true, within: 30d,
         conditions: ["approve >= 5/100 of roll"]}

  board-meeting:
    from: *leaders
    may: ["meetings:directors"]
    steps: [*leader]

  recall:
    effects: &unseat
      - group.remove: {group: directors, members: [$member]}
      - group.remove: {group: president, members: [$member]}
      - group.remove: {group: secretary, members: [$member]}
    steps: [*members]

  recall-by-leaders:
    from: *leaders
    effects: *unseat
    steps: [{name: vote, kind: vote, by: *leaders, policy: two-thirds-of-all, open_for: 1h}]

  elect-directors:
    elects: {group: directors, before: 60d}
    steps: &election
      - {name: nominations, kind: discussion, at_least: 32d, at_most: 32d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, policy: election, open_for: 7d, routes: {unopposed: enact}}
  elect-president: {elects: {group: president, before: 60d}, steps: *election}
  elect-secretary: {elects: {group: secretary, before: 60d}, steps: *election}

  nominate:
    effects: [{option.add: {member: $member}}]
    steps: []

  amend:
    may: [rules]
    steps:
      - {name: endorsements, kind: review, by: [members], approvals: 5, objections: ignore,
         self_review: true, within: 30d}
      - {name: notice, kind: discussion, at_least: 21d, at_most: 21d, late: next}
      - {name: vote, kind: vote, policy: two-thirds, open_for: 3d}
