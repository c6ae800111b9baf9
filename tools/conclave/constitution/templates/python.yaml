# A core team with an elected council, after PEP 13 of the Python project.
# Left out: nominations, the limit on one employer, and inactive members. An election is a straw
# poll of the returning officer, whose result the core team then confirms.
# For secret elections, add `hidden: secret` to the policy `election`. The cluster then needs
# trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Core team and steering council # EDIT

groups:
  core: {initial: []} # EDIT
  council: {seats: 5, initial: []} # EDIT: they serve until the next council is seated
  returning-officer: {seats: 1, initial: []} # EDIT
  operators: {initial: []} # EDIT: they run the servers

powers:
  register: [core]
  polls:core: [returning-officer]
  meetings: [council]
  moderate: [council]
  nodes: [operators]

policies:
  council: {method: yesno, pass: [1, 2, ">"], quorum: [1, 1, heads]} # all vote or abstain
  council-two-thirds: {method: yesno, pass: [2, 3, ">="], quorum: [1, 1, heads]}
  two-thirds: {method: yesno, pass: [2, 3, ">="]}
  new-member: # 3/5 is a strict majority of a council of three, four or five
    {method: yesno, pass: [2, 3, ">="],
     veto: {class: council, trigger: explicit, share_of: roll, revise: [3, 5], reject: [3, 5]}}
  election: {method: approval, pass: [0, 1, ">="]} # the most approvals win

tracks:
  pep:
    categories: [pep]
    steps:
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 90d, late: next}
      - {name: vote, kind: vote, by: [council], policy: council, open_for: 14d}

  new-member: # a core member names an applicant
    from: [core]
    effects:
      - member.update: {id: $member, status: active}
      - group.add: {group: core, members: [$member]}
    steps: [{name: vote, kind: vote, by: [core, council], policy: new-member, open_for: 7d}]

  new-council: # seats the winners of an election. It needs 2/3, or it would be an easier recall
    from: [returning-officer]
    may: ["group:council"]
    steps: [{name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 7d}]

  vacancy:
    from: [council]
    effects: [{group.add: {group: council, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [council], policy: council, open_for: 7d}]

  staff:
    from: [council]
    may: ["group:returning-officer", "group:operators"]
    steps: [{name: vote, kind: vote, by: [council], policy: council, open_for: 7d}]

  eject:
    from: [council]
    effects: [{member.update: {id: $member, status: retired}}]
    steps:
      - {name: vote, kind: vote, by: [council], policy: council-two-thirds, open_for: 7d}
      - {name: enact, kind: enact, after: 28d} # time to recall the council, and to amend this track

  recall: # no confidence in one member of the council
    from: [core]
    effects: [{group.remove: {group: council, members: [$member]}}]
    steps:
      - {name: second, kind: review, by: [core], approvals: 1, objections: ignore, within: 7d,
         late: reject}
      - {name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 14d}

  dissolve: # no confidence in the whole council
    from: [core]
    effects: [{group.remove: {group: council, members: all}}]
    steps:
      - {name: second, kind: review, by: [core], approvals: 1, objections: ignore, within: 7d,
         late: reject}
      - {name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 14d}

  amend:
    from: [core]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 14d}]
