# A project with a management committee (PMC), after the voting process of the Apache Software
# Foundation.
# Left out: lazy consensus, the minimum of three +1, and the foundation's board. Others than the
# PMC comment, because there are no advisory votes.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Project bylaws # EDIT

groups:
  pmc: {initial: []} # EDIT
  committers: {initial: []} # EDIT: also list the members of the PMC
  pmc-chair: {seats: 1, initial: []} # EDIT

powers:
  register: [pmc]
  polls: [committers]
  meetings: [pmc-chair]
  moderate: [pmc]
  nodes: [pmc-chair]

policies:
  majority: {method: yesno, pass: [1, 2, ">"]} # no quorum, and no veto
  consensus: # in a PMC of up to 1,000, one veto with a reason is enough
    {method: yesno, pass: [1, 2, ">"],
     veto: {class: pmc, trigger: explicit, justification: 40, share_of: roll,
            revise: [1, 1000], reject: [1, 1000]}}
  two-thirds: {method: yesno, base: eligible, pass: [2, 3, ">="]}

tracks:
  code:
    from: [committers]
    categories: [code]
    steps: [{name: vote, kind: vote, by: [pmc], policy: consensus, open_for: 72h}]

  release:
    from: [committers]
    categories: [release]
    managers: [author] # the release manager can cancel the vote
    steps: [{name: vote, kind: vote, by: [pmc], policy: majority, open_for: 72h}]

  procedure:
    from: [committers]
    categories: [procedure]
    steps: [{name: vote, kind: vote, by: [pmc], policy: majority, open_for: 72h}]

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
    recuse: true
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 14d}]

  amend:
    from: [pmc]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [pmc], policy: two-thirds, open_for: 14d}]
