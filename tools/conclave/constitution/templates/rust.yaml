# Teams that decide on requests for comments (RFCs), after the RFC process of the Rust project.
# Left out: sign-offs by several teams, and postponing. A vote of the team stands for the sign-off,
# and follows the comment period. Anybody's concern delays the vote, and not only that of a team
# member. So the vote begins after 90 days even if a concern is open (`late: next`).
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: The RFC process # EDIT
reads: public

groups:
  lang: {initial: []} # EDIT: each team has a group here, and a track below
  compiler: {initial: []} # EDIT
  council: {initial: []} # EDIT: it staffs the teams, and changes this file
  moderators: {initial: []} # EDIT

powers:
  register: [members] # newcomers are applicants, who can submit and comment
  polls: [lang, compiler, council]
  meetings:lang: [lang]
  meetings:compiler: [compiler]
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
      - {name: comments, kind: discussion, at_least: 10d, at_most: 90d, late: next}
      - {name: vote, kind: vote, by: [lang], policy: majority, open_for: 7d}

  compiler:
    categories: [T-compiler]
    from: [members, applicants]
    steps:
      - {name: comments, kind: discussion, at_least: 10d, at_most: 90d, late: next}
      - {name: vote, kind: vote, by: [compiler], policy: majority, open_for: 7d}

  staff:
    from: [lang, compiler, council]
    may: ["group:lang", "group:compiler", "group:moderators"]
    steps: [{name: vote, kind: vote, by: [council], policy: majority, open_for: 7d}]

  new-member:
    effects: [{member.update: {id: $member, status: active}}]
    steps: [{name: vote, kind: vote, by: [council], policy: majority, open_for: 7d}]

  amend:
    from: [council]
    may: [rules]
    steps:
      - {name: comments, kind: discussion, at_least: 10d, at_most: 30d, late: next}
      - {name: vote, kind: vote, by: [council], policy: two-thirds, open_for: 14d}
