# A technical oversight committee (TOC), after the CNCF's charter of 2015, and votes of maintainers,
# after its tool GitVote. A track stands for a profile of GitVote: a team, a time and a share.
# Left out: votes in meetings, closing a vote as soon as it passes, and elections by three bodies.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Charter of the technical oversight committee # EDIT

groups:
  toc: {seats: 9, initial: []} # EDIT
  maintainers: {initial: []} # EDIT
  collaborators: {initial: []} # EDIT: they can start votes
  staff: {initial: []} # EDIT: they run the servers

powers:
  register: [staff]
  group:collaborators: [maintainers]
  polls: [toc]
  meetings: [toc]
  moderate: [staff]
  nodes: [staff]

policies: # shares of all who may vote, so staying away counts like a no
  sixty-percent: {method: yesno, base: eligible, pass: [60, 100, ">="]}
  two-thirds: {method: yesno, base: eligible, pass: [2, 3, ">="]}

tracks:
  project:
    categories: [project]
    from: [collaborators, maintainers]
    may: ["group:maintainers"]
    steps: [{name: vote, kind: vote, by: [maintainers], policy: sixty-percent, open_for: 14d}]

  toc: # an electronic vote
    categories: [toc]
    from: [collaborators, maintainers, toc]
    may: ["group:staff"]
    steps: [{name: vote, kind: vote, by: [toc], policy: two-thirds, open_for: 7d}]

  new-member:
    from: [collaborators, maintainers, toc]
    effects: [{member.update: {id: $member, status: active}}]
    steps: [{name: vote, kind: vote, by: [maintainers], policy: sixty-percent, open_for: 7d}]

  seat:
    from: [toc]
    effects: [{group.add: {group: toc, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [toc], policy: two-thirds, open_for: 7d}]

  remove:
    from: [toc]
    effects: [{group.remove: {group: toc, members: [$member]}}]
    recuse: true
    steps: [{name: vote, kind: vote, by: [toc], policy: two-thirds, open_for: 7d}]

  amend:
    from: [toc]
    may: [rules]
    steps: [{name: vote, kind: vote, by: [toc], policy: two-thirds, open_for: 14d}]
