# The bylaws of an association that decides at meetings, under Robert's Rules of Order.
# Left out: who has the floor, the full order of precedence, amendments to amendments, and a limit
# on proxies. For secret elections, add `hidden: secret` to the policy `election`. The cluster then
# needs trustees.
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

# At a meeting, a fifth of the members must be present, whether they vote or not. Between meetings,
# a fifth must send a ballot. Majorities are of the votes cast, without abstentions.
policies:
  majority:
    method: yesno
    conditions: ["present >= 1/5 of roll else no_quorum", "yes > no"]
  two-thirds:
    method: yesno
    conditions: ["present >= 1/5 of roll else no_quorum", "yes >= 2/3 of yes + no"]
  majority-by-mail: {method: yesno, pass: [1, 2, ">"], quorum: [1, 5, heads]}
  two-thirds-by-mail: {method: yesno, pass: [2, 3, ">="], quorum: [1, 5, heads]}
  election: {method: approval, most: 1, pass: [1, 2, ">"], quorum: [1, 5, heads]}

tracks:
  # A motion needs a second, and then waits for a meeting that was announced 10 days before. During
  # the debate, members can attach the four kinds of motions in `takes` to it. These are voted on
  # first, one at a time. After two hours the debate ends in any case.
  motion:
    categories: [motion, suspend-rules]
    repeal: [rescind]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject, keep_reviews: true} # an amended motion needs no new second
      - {name: debate, kind: discussion, at_least: 20m, at_most: 2h, late: next,
         meeting: {notice: 10d}, takes: [amend-motion, postpone, refer, close-debate]}
      - {name: vote, kind: vote, by: [members], open_for: 5m, policy: majority,
         policies: {suspend-rules: two-thirds}, meeting: {notice: 10d}, routes: {passed: enact},
         delegation: {}} # EDIT: proxies count only in votes that have this key
      # Only the motion `refer` leads here. The committee's report reopens the debate.
      - {name: committee, kind: review, by: [committee], approvals: 2, objections: ignore,
         within: 90d, routes: {done: debate, late: debate}}
      - {name: enact, kind: enact}

  amend-motion: # its text becomes the text of the motion
    title: Amend the motion
    effects: [{proposal.amend: {}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {}}

  postpone: # the motion rests until its author brings it up again
    title: Postpone the motion
    effects: [{proposal.move: {to: postpone}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {}}

  refer:
    title: Refer it to the committee
    effects: [{proposal.move: {to: committee}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {}}

  close-debate: # needs two thirds, because it silences the minority
    title: Close the debate
    effects: [{proposal.move: {to: vote}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 5m,
         meeting: {notice: 10d}, delegation: {}}

  rescind:
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 5m,
         meeting: {notice: 10d}, delegation: {}}

  appeal: # the members undo what the president did by hand
    may: [moderate, "group:committee"]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {}}

  special-meeting: # ten members call it without a vote, and the president cannot cancel it
    may: [meeting.call]
    steps:
      - {name: petition, kind: review, by: [members], approvals: 10, # EDIT
         objections: ignore, self_review: true, within: 30d, late: reject}

  # The tracks below vote by mail, so they need no meeting.

  join:
    from: [applicants]
    effects: [{member.update: {id: $author, status: active}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority-by-mail, open_for: 7d}

  # The cluster begins an election by itself, six weeks before the term ends or when the office is
  # vacant. If no candidate has a majority, the members vote again.
  elect-president:
    elects: {group: president, before: 42d}
    steps:
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 7d,
         routes: {failed: vote}}

  elect-secretary:
    elects: {group: secretary, before: 42d}
    steps:
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 7d,
         routes: {failed: vote}}

  nominate: # needs no second
    effects: [{option.add: {member: $member}}]
    steps: []

  remove-officer:
    effects:
      - group.remove: {group: president, members: [$member]}
      - group.remove: {group: secretary, members: [$member]}
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds-by-mail, open_for: 7d}

  amend: # changes these bylaws
    may: [rules]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: notice, kind: discussion, at_least: 30d, at_most: 30d, late: next}
      - {name: vote, kind: vote, by: [members], policy: two-thirds-by-mail, open_for: 14d}

meetings: # EDIT: nobody can move or cancel these
  regular: {title: Regular meeting, at: 2027-01-12 18:00Z, for: 3h, repeat: monthly}
  annual: {title: Annual meeting, at: 2027-03-20 14:00Z, for: 4h, repeat: yearly}
