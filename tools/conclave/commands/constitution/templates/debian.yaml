# Developers with a leader, a secretary and a technical committee, after version 1.9 of the Debian
# constitution. Every active member is a developer.
# Left out: putting decisions on hold. A tenth stands for the quorum, which is based on a square
# root. Rival texts of an amendment all need 3 to 1, and the developers break its ties themselves.
# For secret ballots, add `hidden: secret` to the policy `schulze`. The cluster then needs trustees.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Constitution of the project # EDIT

groups:
  # EDIT. Without a first leader, an election begins at once. A leader stays for up to 60 days
  # after the term, if the election must be repeated.
  leader: {seats: 1, term: 365d, holdover: 60d, initial: []}
  secretary: {seats: 1, initial: []} # EDIT: `excludes: [leader]` keeps the two offices apart
  committee: {initial: []} # EDIT: the technical committee
  delegates: {initial: []} # EDIT: they run the servers, and keep order

powers:
  polls: [secretary]
  group:delegates: [leader]
  meetings: [leader]
  register: [delegates]
  recover: [leader, secretary, committee]
  depart: [leader, secretary, committee]
  moderate: [delegates]
  nodes: [delegates]

policies:
  majority: {method: yesno, pass: [1, 2, ">"], quorum: [1, 10, heads]}
  three-to-one: {method: yesno, pass: [3, 4, ">="], quorum: [1, 10, heads]}
  # Abstentions fill a quorum. So votes on members and rules need a least number of supporters.
  membership: {method: yesno, pass: [2, 3, ">="], conditions: ["yes >= 1/10 of roll", "yes >= 2"]}
  # Voters rank the options and "none of these". An option can win only if more voters put it above
  # "none" than below. Schulze's method then picks the winner.
  schulze: {method: ranked, unranked: last, quorum: [1, 10, heads]}
  schulze-three-to-one: {method: ranked, unranked: last, pass: [3, 4, ">="], quorum: [1, 10, heads],
                         conditions: ["yes >= 1/10 of roll", "yes >= 2"]}
  casting: {method: approval, most: 1, pass: [1, 2, ">"]} # the leader picks one of the tied options

tracks:
  resolution: # a general resolution. Its effects can override the leader's appointments
    categories: [resolution]
    may: ["group:delegates", "group:secretary", "group:committee"]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 28d, late: reject, keep_reviews: true} # a revision keeps its sponsors
      # During the discussion, developers can add rival texts. Each new one, and each revision,
      # keeps it open for another week, but never for more than three weeks in all.
      - {name: discussion, kind: discussion, at_least: 14d, quiet: 7d, at_most: 21d, late: next,
         takes: [rival, rival-foundation, leader-rival]}
      # One ballot has the resolution and all its rivals. Only the winner is enacted.
      - {name: vote, kind: vote, by: [members], policy: schulze, open_for: 14d,
         routes: {passed: enact, tied: casting-vote}}
      - {name: casting-vote, kind: vote, by: [leader], policy: casting, open_for: 7d}
      - {name: enact, kind: enact}

  leader-resolution: # the leader needs no sponsors for a text without effects
    from: [leader]
    categories: [leader]
    repeal: [resolution] # so that every developer can propose to replace it
    steps:
      - {name: discussion, kind: discussion, at_least: 14d, quiet: 7d, at_most: 21d, late: next,
         takes: [rival, rival-foundation, leader-rival]}
      - {name: vote, kind: vote, by: [members], policy: schulze, open_for: 14d,
         routes: {passed: enact, tied: casting-vote}}
      - {name: casting-vote, kind: vote, by: [leader], policy: casting, open_for: 7d}
      - {name: enact, kind: enact}

  # The leader's rival texts need no sponsors either.
  leader-rival: {from: [leader], effects: [{option.add: {}}], steps: []}

  rival: # a rival text is on the ballot once it has five sponsors
    effects: [{option.add: {}}]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 21d, late: reject}

  rival-foundation: # for a rival that changes a foundation document, such as the Social Contract
    effects: [{option.add: {}}]
    conditions: ["yes >= 3/4 of yes + no"] # `yes` counts those who rank it above "none of these"
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 21d, late: reject}

  election: # the cluster starts it six weeks before the leader's term ends
    elects: {group: leader, before: 42d}
    steps:
      - {name: nominations, kind: discussion, at_least: 7d, at_most: 7d, late: next,
         takes: [stand]}
      - {name: campaign, kind: discussion, at_least: 21d, at_most: 21d, late: next}
      # If "none of these" wins, the election is held again.
      - {name: vote, kind: vote, by: [members], policy: schulze, open_for: 14d,
         routes: {passed: enact, tied: casting-vote}}
      - {name: casting-vote, kind: vote, by: [leader], policy: casting, open_for: 7d}
      - {name: enact, kind: enact}

  stand: # developers nominate themselves, and can withdraw until the vote opens
    effects: [{option.add: {member: $author}}]
    steps: []

  recall: # the empty seat starts an election
    effects: [{group.remove: {group: leader, members: [$member]}}]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 28d, late: reject}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 21d, late: next}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 14d}

  overrule: # the committee overrules a developer in a technical matter
    categories: [overrule]
    steps: [{name: vote, kind: vote, by: [committee], policy: three-to-one, open_for: 7d}]

  join:
    from: [applicants]
    effects: [{member.update: {id: $author, status: active}}]
    steps:
      - {name: advocate, kind: review, by: [members], approvals: 1, objections: ignore,
         within: 90d, late: reject}
      - {name: vote, kind: vote, by: [members], policy: membership, open_for: 14d}

  expel: # the member thereby leaves all groups
    effects: [{member.update: {id: $member, status: retired}}]
    steps: [{name: vote, kind: vote, by: [members], policy: membership, open_for: 28d}]

  membership: # revokes or replaces lost or stolen keys
    may: [member.revoke, recover]
    steps: [{name: vote, kind: vote, by: [members], policy: membership, open_for: 28d}]

  amend: # it goes on without sponsors after four weeks, because fewer than five may be left
    may: [rules]
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 5, objections: ignore,
         within: 28d, late: next}
      - {name: discussion, kind: discussion, at_least: 14d, quiet: 7d, at_most: 21d, late: next,
         takes: [rival]}
      - {name: vote, kind: vote, by: [members], policy: schulze-three-to-one, open_for: 14d}
