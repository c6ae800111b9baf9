# The bylaws of an association that follows Robert's Rules of Order, and votes online.
# Left out: motions to amend, postpone or refer, and contested elections. The quorum is a fifth of
# the members, and counts ballots instead of those present.
# For secret elections, add `hidden: secret` to the votes of the two `elect-` tracks. The cluster
# then needs trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Bylaws of the association # EDIT
reads: members
default_category: motion

groups:
  # `holdover` lets an officer stay after the term, until a successor is elected.
  president: {seats: 1, term: 365d, holdover: 90d, initial: []} # EDIT
  secretary: {seats: 1, term: 365d, holdover: 90d, initial: []} # EDIT
  committee: {initial: []}

powers: # nobody admits by hand, because an officer could otherwise make a majority
  register: [secretary]
  nodes: [secretary]
  meetings: [president]
  moderate: [president]
  group:committee: [president]

policies: # of the votes cast, without abstentions
  majority: {method: yesno, pass: [1, 2, ">"], quorum: [1, 5, heads]}
  two-thirds: {method: yesno, pass: [2, 3, ">="], quorum: [1, 5, heads]}

tracks:
  motion:
    categories: [motion, suspend-rules]
    repeal: [rescind]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], open_for: 7d, policy: majority,
         policies: {suspend-rules: two-thirds},
         delegation: {}} # EDIT: proxies count only in votes that have this key

  rescind:
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 7d, delegation: {}}

  appeal: # the members undo what the president did by hand
    may: [moderate, "group:committee"]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}

  special-meeting: # the president cannot move or cancel such a meeting
    may: [meeting.call]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}]

  join:
    from: [applicants]
    effects: [{member.update: {id: $author, status: active}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}

  elect-president: # possible in the last quarter of a term, or if the office is vacant
    effects: [{group.elect: {group: president, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}]

  elect-secretary:
    effects: [{group.elect: {group: secretary, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}]

  remove-officer:
    effects:
      - group.remove: {group: president, members: [$member]}
      - group.remove: {group: secretary, members: [$member]}
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 7d}

  amend:
    may: [rules]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: notice, kind: discussion, at_least: 30d, at_most: 30d, late: next}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 14d}
