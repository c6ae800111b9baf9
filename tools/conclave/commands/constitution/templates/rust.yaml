# Teams that decide on requests for comments (RFCs), after the RFC process of the Rust project.
# Left out: a sign-off by any set of teams together. Each RFC belongs to one team.
# On purpose (few-decide): the council decides on members and rules, however small it is.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: The RFC process # EDIT

groups:
  lang: {initial: []} # EDIT: each team has a group here, and four tracks below
  compiler: {initial: []} # EDIT
  council: {initial: []} # EDIT: it staffs the teams, and changes this file
  moderators: {initial: []} # EDIT

powers:
  register: [members] # newcomers are applicants, who can submit and comment
  polls: [lang, compiler, council]
  meetings:lang: [lang]
  meetings:compiler: [compiler]
  recover: [council, moderators]
  depart: [council, moderators]
  moderate: [moderators]
  nodes: [council]

policies:
  majority: {method: yesno, base: eligible, pass: [1, 2, ">"]} # of the whole team
  two-thirds: {method: yesno, base: eligible, pass: [2, 3, ">="]}

tracks: # without managers, only the member who raised a concern can resolve it
  lang:
    categories: [T-lang]
    from: [members, applicants]
    steps:
      # The debate goes on until a team member makes a motion. After a year it is postponed, and
      # its author can take it up again:  conclave proposal repeat ID
      - {name: debate, kind: discussion, at_least: 365d, at_most: 365d,
         takes: [lang-merge, lang-close, lang-postpone], routes: {done: postpone, late: postpone}}
      # The sign-off counts the team as it is when the step begins. An objection returns the RFC.
      - {name: sign-off, kind: review, by: [lang], self_review: true, within: 90d,
         conditions: ["approve > 1/2 of roll", "missing <= 2", "object < 1"],
         routes: {late: postpone}}
      # The final comment period. Only the team's concerns block, and ten more days follow each
      # one that is resolved. A revision takes the RFC back to the debate.
      - {name: final-comments, kind: discussion, at_least: 10d, quiet: 10d, at_most: 90d,
         concerns: [lang], routes: {late: postpone}}
      - {name: enact, kind: enact}

  # Motions are attached to an RFC:  conclave proposal motion RFC lang-merge
  # One approval, also the mover's own, starts the sign-off for merging.
  lang-merge:
    from: [lang]
    effects: [{proposal.move: {to: sign-off}}]
    steps:
      - {name: motion, kind: review, by: [lang], approvals: 1, self_review: true, within: 7d,
         late: reject}

  # Closing and postponing need a sign-off of their own.
  lang-close:
    from: [lang]
    effects: [{proposal.move: {to: reject}}]
    steps:
      - {name: sign-off, kind: review, by: [lang], self_review: true, within: 90d, late: reject,
         conditions: ["approve > 1/2 of roll", "missing <= 2", "object < 1"]}
      - {name: final-comments, kind: discussion, at_least: 10d, quiet: 10d, at_most: 90d,
         concerns: [lang], late: reject}
      - {name: enact, kind: enact}

  lang-postpone:
    from: [lang]
    effects: [{proposal.move: {to: postpone}}]
    steps:
      - {name: sign-off, kind: review, by: [lang], self_review: true, within: 90d, late: reject,
         conditions: ["approve > 1/2 of roll", "missing <= 2", "object < 1"]}
      - {name: final-comments, kind: discussion, at_least: 10d, quiet: 10d, at_most: 90d,
         concerns: [lang], late: reject}
      - {name: enact, kind: enact}

  # The same four tracks for the next team.
  compiler:
    categories: [T-compiler]
    from: [members, applicants]
    steps:
      - {name: debate, kind: discussion, at_least: 365d, at_most: 365d,
         takes: [compiler-merge, compiler-close, compiler-postpone],
         routes: {done: postpone, late: postpone}}
      - {name: sign-off, kind: review, by: [compiler], self_review: true, within: 90d,
         conditions: ["approve > 1/2 of roll", "missing <= 2", "object < 1"],
         routes: {late: postpone}}
      - {name: final-comments, kind: discussion, at_least: 10d, quiet: 10d, at_most: 90d,
         concerns: [compiler], routes: {late: postpone}}
      - {name: enact, kind: enact}

  compiler-merge:
    from: [compiler]
    effects: [{proposal.move: {to: sign-off}}]
    steps:
      - {name: motion, kind: review, by: [compiler], approvals: 1, self_review: true, within: 7d,
         late: reject}

  compiler-close:
    from: [compiler]
    effects: [{proposal.move: {to: reject}}]
    steps:
      - {name: sign-off, kind: review, by: [compiler], self_review: true, within: 90d, late: reject,
         conditions: ["approve > 1/2 of roll", "missing <= 2", "object < 1"]}
      - {name: final-comments, kind: discussion, at_least: 10d, quiet: 10d, at_most: 90d,
         concerns: [compiler], late: reject}
      - {name: enact, kind: enact}

  compiler-postpone:
    from: [compiler]
    effects: [{proposal.move: {to: postpone}}]
    steps:
      - {name: sign-off, kind: review, by: [compiler], self_review: true, within: 90d, late: reject,
         conditions: ["approve > 1/2 of roll", "missing <= 2", "object < 1"]}
      - {name: final-comments, kind: discussion, at_least: 10d, quiet: 10d, at_most: 90d,
         concerns: [compiler], late: reject}
      - {name: enact, kind: enact}

  staff:
    from: [lang, compiler, council]
    may: ["group:lang", "group:compiler", "group:moderators"]
    steps: [{name: vote, kind: vote, by: [council], policy: majority, open_for: 7d}]

  new-member:
    effects: [{member.update: {id: $member, status: active}}]
    steps: [{name: vote, kind: vote, by: [council], policy: majority, open_for: 7d}]

  council-seats:
    from: [lang, compiler, council]
    may: ["group:council"]
    steps: [{name: vote, kind: vote, by: [council], policy: two-thirds, open_for: 14d}]

  expel: # the member thereby leaves all groups
    effects: [{member.update: {id: $member, status: retired}}]
    steps: [{name: vote, kind: vote, by: [council], policy: two-thirds, open_for: 14d}]

  membership: # revokes or replaces lost or stolen keys
    may: [member.revoke, recover]
    steps: [{name: vote, kind: vote, by: [council], policy: two-thirds, open_for: 14d}]

  # Any member may propose, because a silent council could otherwise freeze this file.
  # So vote an unwanted amendment down: if its second call gets no ballot, all members decide.
  amend:
    may: [rules]
    steps:
      - {name: comments, kind: discussion, at_least: 10d, at_most: 30d, late: next}
      - {name: vote, kind: vote, by: [council], policy: two-thirds, open_for: 14d}
