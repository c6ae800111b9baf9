# An open-source project with a management committee (PMC) and lazy consensus, after the voting
# process of the Apache Software Foundation.
# Left out: the foundation's board, and non-binding votes. Those outside the PMC can comment.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Project bylaws # EDIT

groups:
  # Only the PMC reviews and votes. With `pause`, its members can go emeritus and come back, with
  # `conclave group pause pmc` and `conclave group return pmc`. Meanwhile they have no vote, and do
  # not count as absent.
  pmc: {pause: true, initial: []} # EDIT: at least three, or no release can pass
  committers: {initial: []} # EDIT: also list the members of the PMC
  pmc-chair: {seats: 1, initial: []} # EDIT

powers: # what one member can do alone; everything else takes a proposal
  register: [pmc] # a contributor is an applicant, who can comment but not propose
  polls: [committers] # straw polls, which bind nobody
  meetings: [pmc-chair]
  moderate: [pmc]
  nodes: [pmc-chair]

# A policy says how a vote is counted. A +1 is a yes, and a -1 is a no. A vote must meet all
# `conditions`. The first one that it misses gives the outcome: `failed`, or what follows `else`.
policies:
  majority: {method: yesno, pass: [1, 2, ">"]} # more +1 than -1, however few vote
  release: # at least three +1, and more +1 than -1. Nobody can veto a release
    {method: yesno, conditions: ["yes >= 3", "yes > no"]}
  # Three +1, and no veto. A veto is a -1 that is marked as one, with a reason of at least 40 bytes.
  # Its voter can lift it by voting again before the close.
  consensus:
    method: yesno
    veto: {class: pmc, trigger: explicit, justification: 40}
    conditions: ["veto < 1 else rejected_by_veto", "yes >= 3"]
  two-thirds: {method: yesno, base: eligible, pass: [2, 3, ">="]} # of the whole PMC

# A track lists the steps of a proposal. `from` says who may submit, and the proposal's category
# chooses among the first three tracks.
tracks:
  # Lazy consensus: the review needs no approval, only 72 hours without an objection. `routes` then
  # skips the vote. After an objection the PMC votes instead. A revision starts the 72 hours again.
  code:
    from: [committers]
    categories: [code]
    steps:
      - {name: lazy, kind: review, by: [pmc], approvals: 0, at_least: 72h,
         routes: {done: enact, objected: vote}}
      - {name: vote, kind: vote, by: [pmc], policy: consensus, open_for: 72h}
      - {name: enact, kind: enact}

  release:
    from: [committers]
    categories: [release]
    managers: [author] # whoever proposes a release can stop its vote, for example for a late bug
    steps: [{name: vote, kind: vote, by: [pmc], policy: release, open_for: 72h}]

  procedure: # all other decisions
    from: [committers]
    categories: [procedure]
    steps: [{name: vote, kind: vote, by: [pmc], policy: majority, open_for: 72h}]

  # The cluster runs the `effects` of the following tracks if their vote passes. `$member` is the
  # member whom the author names:
  #   conclave proposal submit ID --track new-committer --member gus --title "Gus as a committer"
  new-committer: # also makes an applicant a member
    from: [pmc]
    effects:
      - member.update: {id: $member, status: active}
      - group.add: {group: committers, members: [$member]}
    steps: [{name: vote, kind: vote, by: [pmc], policy: consensus, open_for: 7d}]

  new-pmc-member:
    from: [pmc]
    effects: [{group.add: {group: pmc, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [pmc], policy: consensus, open_for: 7d}]

  new-chair: # the old chair leaves in the same moment
    from: [pmc]
    effects:
      - group.remove: {group: pmc-chair, members: all}
      - group.add: {group: pmc-chair, members: [$member]}
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 7d}]

  remove: # a retired member loses all groups
    from: [pmc]
    effects: [{member.update: {id: $member, status: retired}}]
    recuse: true # the member in question does not vote
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 14d}]

  amend: # the only way to change this file:  conclave constitution propose FILE
    from: [pmc]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 14d}]
