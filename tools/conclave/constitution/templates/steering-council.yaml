# A core team that elects a steering council, after PEP 13 of the Python project.
# Left out: a term is a year here, and not a release. Nothing forbids an ejection during a vote of
# no confidence, so `eject` waits for longer than such a vote takes.
# For secret elections, add `hidden: secret` to the policy `election`. The cluster then needs
# trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Core team and steering council # EDIT

groups:
  # A core member who needs a break runs `conclave group pause core`, and has no vote until
  # `conclave group return core`.
  core: {pause: true, initial: []} # EDIT
  # If you leave the council empty, its first election begins at once. `holdover` keeps it in office
  # if an election is late. `cap` allows two members from one employer, which members declare with
  # `conclave member affiliate`.
  council: {title: Steering council, seats: 5, term: 365d, holdover: 60d, cap: 2, initial: []}
  returning-officer: {seats: 1, initial: []} # EDIT: enters how a tie in an election was resolved
  operators: {initial: []} # EDIT: they run the servers

powers: # what each holder can do alone. All else needs a vote
  register: [core]
  polls: [council]
  meetings: [council]
  moderate: [council]
  nodes: [operators]

policies:
  council: {method: yesno, pass: [1, 2, ">"], quorum: [1, 1, heads]} # all vote or abstain
  council-two-thirds: {method: yesno, conditions: ["yes >= 2/3 of seats"]} # four of the five
  two-thirds: {method: yesno, pass: [2, 3, ">="]}
  new-member: # two thirds of the votes, unless most of the council veto
    method: yesno
    veto: {class: council, trigger: explicit}
    conditions: ["veto <= 1/2 of roll in council else rejected_by_veto", "yes >= 2/3 of yes + no"]
  election: {method: approval, pass: [0, 1, ">="]} # approve any candidates; the most approvals win
  lot: {method: approval, pass: [0, 1, ">="]}

tracks:
  pep: # anybody writes a proposal, a core member sponsors it, and the council decides
    categories: [pep]
    managers: [council]
    steps:
      - {name: sponsor, kind: review, by: [core], approvals: 1, objections: ignore,
         self_review: true, within: 90d, late: reject}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 90d, late: next}
      - {name: vote, kind: vote, by: [council], policy: council, open_for: 14d}

  new-member: # a core member names an applicant
    from: [core]
    effects:
      - member.update: {id: $member, status: active}
      - group.add: {group: core, members: [$member]}
    steps: [{name: vote, kind: vote, by: [core, council], policy: new-member, open_for: 7d}]

  # Nobody submits an election. The cluster begins one 35 days before the terms end, and at once if
  # the council is too small to vote. It seats the winners, and skips those who would break the cap.
  election:
    elects: {group: council, before: 35d}
    steps:
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [core], policy: election, open_for: 14d,
         routes: {passed: enact, tied: tie}}
      # The officer enters what the tied candidates have agreed on, or the lot that was drawn.
      - {name: tie, kind: vote, by: [returning-officer], policy: lot, open_for: 5d}
      - {name: enact, kind: enact}

  nominate: # a core member puts a candidate on the ballot, who need not be in the core team
    from: [core]
    effects: [{option.add: {member: $member}}]
    steps: []

  vacancy: # the council fills an empty seat, for the rest of its term
    from: [council]
    effects: [{group.add: {group: council, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [council], policy: council, open_for: 7d}]

  staff:
    from: [council]
    may: ["group:returning-officer", "group:operators"]
    steps: [{name: vote, kind: vote, by: [council], policy: council, open_for: 7d}]

  # Corrects the employer that a member has declared. The core team decides, because a council could
  # use this to keep a rival out.
  affiliation:
    from: [core]
    may: [member.affiliate]
    steps: [{name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 7d}]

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

  dissolve: # no confidence in the whole council. Its empty seats begin an election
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
