# A committee of regular and voting members, after the charter of the Node.js Technical Steering
# Committee (TSC). Every active member belongs to the TSC.
# Left out: lazy consensus, the limit on one employer, losing the vote by absence, and the second
# body that approves changes of the charter.
# To hide choices until the close, add `hidden: sealed` to the policy. The cluster then needs
# trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Charter of the technical steering committee # EDIT

groups:
  voting: {initial: []} # EDIT: all others are regular members
  chairperson: {seats: 1, term: 365d, holdover: 60d, initial: []} # EDIT
  operators: {initial: []} # EDIT: they run the servers

powers:
  register: [voting]
  polls: [voting]
  meetings: [chairperson]
  moderate: [chairperson]
  nodes: [operators]

policies:
  majority: {method: yesno, base: eligible, pass: [1, 2, ">"]} # of all voting members

tracks:
  motion:
    categories: [motion]
    may: ["group:operators"]
    steps:
      - {name: discussion, kind: discussion, at_least: 2d, at_most: 7d, late: next}
      - {name: vote, kind: vote, by: [voting], policy: majority, open_for: 7d}

  make-voting: # adds an applicant, or converts a regular member
    effects:
      - member.update: {id: $member, status: active}
      - group.add: {group: voting, members: [$member]}
    steps: [{name: vote, kind: vote, by: [voting], policy: majority, open_for: 7d}]

  make-regular:
    effects: [{group.remove: {group: voting, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [voting], policy: majority, open_for: 7d}]

  remove:
    effects: [{member.update: {id: $member, status: retired}}]
    steps: [{name: vote, kind: vote, by: [voting], policy: majority, open_for: 7d}]

  new-chairperson:
    from: [voting]
    effects: [{group.elect: {group: chairperson, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [voting], policy: majority, open_for: 7d}]

  amend:
    from: [voting]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [voting], policy: majority, open_for: 14d}]
