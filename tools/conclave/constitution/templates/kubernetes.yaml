# A committee of seven with staggered terms, after the charter of the Kubernetes Steering Committee.
# Left out: endorsements, and limits on employers and on terms. Majorities are of the filled seats.
# An election is a straw poll of the election officers, who then seat its winners.
# For private ballots, add `hidden: secret` to the policy `condorcet`. The cluster then needs
# trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Charter of the steering committee # EDIT

groups:
  # EDIT: stagger the terms, as in `initial: [{id: ada, until: 2028-10-01}, ...]`
  steering: {seats: 7, term: 730d, initial: []}
  election-officers: {initial: []} # EDIT
  voters: {initial: []} # the election officers renew this list each year
  operators: {initial: []} # EDIT: they run the servers

powers:
  register: [election-officers]
  group:voters: [election-officers]
  polls:voters: [election-officers]
  meetings: [steering]
  moderate: [steering]
  nodes: [operators]

policies:
  majority: {method: yesno, base: eligible, pass: [1, 2, ">"]}
  three-quarters: {method: yesno, base: eligible, pass: [3, 4, ">="]}
  six-of-seven: {method: yesno, base: eligible, pass: [6, 7, ">="]}
  condorcet: {method: ranked, unranked: skip, none: false} # voters may have no opinion

tracks:
  decision:
    from: [steering]
    categories: [decision]
    may: ["group:election-officers", "group:operators"]
    steps: [{name: vote, kind: vote, by: [steering], policy: majority, open_for: 7d}]

  new-contributor:
    from: [election-officers]
    effects: [{member.update: {id: $member, status: active}}]
    steps: [{name: vote, kind: vote, by: [election-officers], policy: majority, open_for: 1d}]

  seat: # gives a winner of the election a new term
    from: [election-officers]
    effects: [{group.elect: {group: steering, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [election-officers], policy: majority, open_for: 1d}]

  no-confidence:
    from: [steering]
    effects: [{group.remove: {group: steering, members: [$member]}}]
    steps:
      - {name: second, kind: review, by: [steering], approvals: 1, objections: ignore, within: 7d,
         late: reject}
      - {name: vote, kind: vote, by: [steering], policy: six-of-seven, open_for: 7d}

  amend:
    from: [steering]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [steering], policy: three-quarters, open_for: 28d}]
