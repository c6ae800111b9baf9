# A core team that elects a steering council, after PEP 13 of the Python project.
# Left out: terms that end with a release, and the ban on ejecting members while a vote of no
# confidence is open. Terms last a year instead, and ejections are delayed.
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
  # Leave `initial` empty to elect the first council right after the adoption. `holdover` keeps the
  # council in office for up to 60 more days if an election must be repeated. `cap` allows two
  # members with the same employer, which members declare with `conclave member affiliate`.
  council: {title: Steering council, seats: 5, term: 365d, holdover: 60d, cap: 2, initial: []}
  returning-officer: {seats: 1, initial: []} # EDIT: enters how a tie in an election was resolved
  operators: {initial: []} # EDIT: they run the servers

powers: # what each holder can do alone. All else needs a vote
  register: [core] # let newcomers in as applicants, who have no vote
  polls: [council] # straw polls, which bind nobody
  meetings: [council]
  moderate: [council]
  nodes: [operators]

# A policy says how a vote is counted. A vote must meet all `conditions`. The first one that it
# misses gives the outcome: `failed`, or what follows `else`.
policies:
  # More yes than no. The quorum is the whole council, but an abstention counts for it.
  council: {method: yesno, pass: [1, 2, ">"], quorum: [1, 1, heads]}
  council-two-thirds: {method: yesno, conditions: ["yes >= 2/3 of seats"]} # always four
  two-thirds: {method: yesno, pass: [2, 3, ">="]} # of those who say yes or no
  new-member: # two thirds of the votes, unless more than half of the council veto
    method: yesno
    veto: {class: council, trigger: explicit}
    conditions: ["veto <= 1/2 of roll in council else rejected_by_veto", "yes >= 2/3 of yes + no"]
  # Voters approve as many candidates as they like, and those with the most approvals win.
  election: {method: approval, pass: [0, 1, ">="]}
  lot: {method: approval, pass: [0, 1, ">="]} # for ties, and public even if `election` is secret

# A track lists the steps of a proposal, and `from` says who may submit. The cluster runs a track's
# `effects` if the proposal passes. `$member` is the member whom the author names with `--member`.
tracks:
  # Any member writes a proposal, and the council decides. It needs one sponsor from the core team,
  # who may be its author (`self_review`). As its `managers`, council members can reject it sooner.
  pep:
    categories: [pep]
    managers: [council]
    steps:
      - {name: sponsor, kind: review, by: [core], approvals: 1, objections: ignore,
         self_review: true, within: 90d, late: reject}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 90d, late: next}
      - {name: vote, kind: vote, by: [council], policy: council, open_for: 14d}

  new-member: # makes an applicant a member of the core team
    from: [core]
    effects:
      - member.update: {id: $member, status: active}
      - group.add: {group: core, members: [$member]}
    steps: [{name: vote, kind: vote, by: [core, council], policy: new-member, open_for: 7d}]

  # Nobody submits an election. The cluster begins one 35 days before the terms end, and at once if
  # the council is too small to vote. It seats the winners, and skips those who would break the cap.
  # `takes` names the track on which candidates are nominated during the discussion.
  election:
    elects: {group: council, before: 35d}
    steps:
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [core], policy: election, open_for: 14d,
         routes: {passed: enact, tied: tie}}
      # Only a tie leads here. The cluster draws no lots, so the tied candidates settle it outside,
      # and the returning officer records the result by a ballot with only their names.
      - {name: tie, kind: vote, by: [returning-officer], policy: lot, open_for: 5d}
      - {name: enact, kind: enact}

  # Puts any member on the ballot. It has no steps, so a nomination counts at once:
  #   conclave proposal nominate election.council.1 bob
  nominate:
    from: [core]
    effects: [{option.add: {member: $member}}]
    steps: []

  vacancy: # the council fills an empty seat, whose term then ends as planned
    from: [council]
    effects: [{group.add: {group: council, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [council], policy: council, open_for: 7d}]

  staff: # `may` lets authors write their own effects, here to add and remove these groups' holders
    from: [council]
    may: ["group:returning-officer", "group:operators"]
    steps: [{name: vote, kind: vote, by: [council], policy: council, open_for: 7d}]

  # Corrects the employer that a member has declared. The core team decides, because a council could
  # use this to keep a rival out.
  affiliation:
    from: [core]
    may: [member.affiliate]
    steps: [{name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 7d}]

  eject: # a retired member loses all groups
    from: [council]
    effects: [{member.update: {id: $member, status: retired}}]
    steps:
      - {name: vote, kind: vote, by: [council], policy: council-two-thirds, open_for: 7d}
      - {name: enact, kind: enact, after: 28d} # time to recall the council, and to amend this track

  # No confidence in one member of the council. One other core member must second it within a week,
  # and objections cannot keep it from the vote.
  recall:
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

  amend: # the only way to change this file:  conclave constitution propose FILE
    from: [core]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [core], policy: two-thirds, open_for: 14d}]
