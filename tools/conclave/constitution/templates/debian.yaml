# Developers with a leader, a secretary and a technical committee, after version 1.9 of the Debian
# constitution. Every active member is a developer.
# Left out: the casting vote, and putting decisions on hold. A tenth stands for the quorum, which is
# based on a square root. A vote among rival options is a straw poll of the secretary, and a
# resolution then adopts its winner.
# For secret ballots, add `hidden: secret` to the policies. The cluster then needs trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Constitution of the project # EDIT

groups:
  leader: {seats: 1, term: 365d, initial: []} # EDIT
  secretary: {seats: 1, initial: []} # EDIT
  committee: {initial: []} # EDIT: the technical committee
  delegates: {initial: []} # EDIT: they run the servers, and keep order

powers:
  polls: [secretary]
  group:delegates: [leader]
  meetings: [leader]
  register: [delegates]
  moderate: [delegates]
  nodes: [delegates]

policies:
  majority: {method: yesno, pass: [1, 2, ">"], quorum: [1, 10, heads]}
  three-to-one: {method: yesno, pass: [3, 4, ">="], quorum: [1, 10, heads]}
  schulze: {method: ranked, unranked: last, quorum: [1, 10, heads]} # with "none of the above"

tracks:
  resolution: # a general resolution. Its effects can override the leader's appointments
    categories: [resolution]
    may: ["group:delegates", "group:secretary", "group:committee"]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 28d, late: reject}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 21d, late: next}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 14d}

  recall:
    effects: [{group.remove: {group: leader, members: [$member]}}]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 28d, late: reject}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 21d, late: next}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 14d}

  new-leader: # seats the winner of an election
    effects: [{group.elect: {group: leader, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 14d}]

  overrule: # the committee overrules a developer in a technical matter
    categories: [overrule]
    steps: [{name: vote, kind: vote, by: [committee], policy: three-to-one, open_for: 7d}]

  join:
    from: [applicants]
    effects: [{member.update: {id: $author, status: active}}]
    steps:
      - {name: advocate, kind: review, by: [members], approvals: 1, objections: ignore,
         within: 90d, late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 14d}

  amend:
    may: [rules]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 28d, late: reject}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 21d, late: next}
      - {name: vote, kind: vote, by: [members], policy: three-to-one, open_for: 14d}
