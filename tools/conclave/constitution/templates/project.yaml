# An open-source project with a management committee (PMC) and lazy consensus, after the voting
# process of the Apache Software Foundation.
# Left out: the foundation's board, and advisory votes. Members outside the PMC comment instead.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Project bylaws # EDIT

groups:
  # Only the PMC's reviews and votes bind. With `pause`, its members can become emeritus and return
  # at will, so that those who have moved on do not count as absent.
  pmc: {pause: true, initial: []} # EDIT: at least three, or no release can pass
  committers: {initial: []} # EDIT: also list the members of the PMC
  pmc-chair: {seats: 1, initial: []} # EDIT

powers: # what one member can do alone; everything else takes a proposal
  register: [pmc] # a contributor is an applicant, who can comment but not propose
  polls: [committers] # straw polls, which bind nobody
  meetings: [pmc-chair]
  moderate: [pmc]
  nodes: [pmc-chair]

policies: # how votes are counted; a +1 is a yes, and a -1 is a no
  majority: {method: yesno, pass: [1, 2, ">"]} # no quorum, and no veto
  release: # three +1, and more +1 than -1; nobody can veto a release
    {method: yesno, conditions: ["yes >= 3", "yes > no"]}
  consensus: # three +1 and no veto; a veto needs a reason, and stands until its voter withdraws it
    method: yesno
    veto: {class: pmc, trigger: explicit, justification: 40}
    conditions: ["veto < 1 else rejected_by_veto", "yes >= 3"]
  two-thirds: {method: yesno, base: eligible, pass: [2, 3, ">="]} # of the whole PMC

tracks:
  # Lazy consensus: a change is accepted after 72 hours, unless a member of the PMC objects. Then
  # the PMC votes. A revision starts the 72 hours again.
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
    managers: [author] # the release manager can cancel the vote
    steps: [{name: vote, kind: vote, by: [pmc], policy: release, open_for: 72h}]

  procedure:
    from: [committers]
    categories: [procedure]
    steps: [{name: vote, kind: vote, by: [pmc], policy: majority, open_for: 72h}]

  # The following tracks carry themselves out. `$member` is the member whom the author names:
  #   conclave proposal submit ID --track new-committer --member gus --title "Gus as a committer"
  new-committer:
    from: [pmc]
    effects:
      - member.update: {id: $member, status: active}
      - group.add: {group: committers, members: [$member]}
    steps: [{name: vote, kind: vote, by: [pmc], policy: consensus, open_for: 7d}]

  new-pmc-member:
    from: [pmc]
    effects: [{group.add: {group: pmc, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [pmc], policy: consensus, open_for: 7d}]

  new-chair:
    from: [pmc]
    effects:
      - group.remove: {group: pmc-chair, members: all}
      - group.add: {group: pmc-chair, members: [$member]}
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 7d}]

  remove:
    from: [pmc]
    effects: [{member.update: {id: $member, status: retired}}]
    recuse: true # the member in question does not vote
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 14d}]

  amend: # the only way to change this file:  conclave constitution propose FILE
    from: [pmc]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 14d}]
