# The rules of a club with an elected board. The board invites applicants and runs daily affairs.
# All members vote on proposals. They also vote on new members, because a board that admits members
# could invent a majority.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Rules of the club # EDIT
default_category: proposal

groups:
  # If `initial` names fewer than two members, an election begins right after the adoption.
  # To limit who may serve, add `max_terms: 2` (in a row) or `member_for: 180d`.
  # To elect at the annual meeting, end the term a week later: `[{id: ada, until: 2028-03-27}]`.
  board: {title: Board, seats: 3, term: 730d, holdover: 90d, initial: []} # EDIT

powers:
  register: [board] # invite applicants, who have no vote
  recover: [board] # confirm a new key for a member who has lost access
  depart: [board] # two board members record that a member has left, unless anybody objects
  polls: [members, board] # all can ask quick questions, which bind nobody; the board can end them
  meetings: [board]
  preside: [board] # call each item of a meeting, open its vote, and close the meeting
  minutes: [board]
  moderate: [board]
  nodes: [board]

recovery: {officers: 2, wait: 7d} # two board members confirm, and the key works a week later

# The rules of the room. An open vote ends after a minute once all who are present have voted. The
# presiding member can add five minutes to a vote, once. The item on the floor can go on for an hour
# after a meeting's end. A petition calls one meeting, of up to six hours.
room: {early_close: 1m, extend: 5m, overtime: 1h, special_meeting: 6h}

# EDIT: the quorum is each `[1, 4, heads]` and `1/4 of roll`.
policies:
  majority: {title: Majority, method: yesno, pass: [1, 2, ">"], quorum: [1, 4, heads]}
  # The `conditions` keep a few members from deciding while the others abstain.
  two-thirds: {title: Two thirds, method: yesno, pass: [2, 3, ">="], quorum: [1, 4, heads],
               conditions: ["yes > abstain", "yes >= 2"]}
  # This asks for no second yes, so that a founder who is still alone can admit others.
  admission: {title: Admission, method: yesno, pass: [2, 3, ">="],
              conditions: ["present > 1/4 of roll else no_quorum", "yes > no", "yes > abstain"]}
  # At a meeting, a member is `present` after voting or pressing "I am here".
  # A third of those must vote, because people go home without saying so.
  meeting-majority: {title: Majority at a meeting, method: yesno, pass: [1, 2, ">"],
                     conditions: ["present >= 1/4 of roll else no_quorum",
                                  "yes + no + abstain >= 1/3 of present else no_quorum"]}
  meeting-two-thirds: {title: Two thirds at a meeting, method: yesno, pass: [2, 3, ">="],
                       conditions: ["present >= 1/4 of roll else no_quorum",
                                    "yes + no + abstain >= 1/3 of present else no_quorum"]}
  urgency: {title: Urgency, method: yesno, pass: [2, 3, ">="],
            conditions: ["present >= 1/4 of roll else no_quorum", "yes >= 1/4 of roll"]}
  # Voters tick any number of candidates. A winner must be ticked on more than half of the ballots.
  # EDIT: `hidden` makes elections secret for good once the group has trustees and three or more
  # members, all of equal weight. Until then they are public. Remove it to keep them public.
  election: {title: Election, method: approval, pass: [1, 2, ">"],
             hidden: secret-if-possible, quorum: [1, 4, heads]}
  meeting-election: {title: Election at a meeting, method: approval, pass: [1, 2, ">"],
                     hidden: secret-if-possible, quorum: [1, 4, heads],
                     conditions: ["present >= 1/4 of roll else no_quorum"]}
  second-vote: {title: Second vote, method: approval, hidden: secret-if-possible, pass: [1, 2, ">"]}
  choice: {title: Choice, method: approval, pass: [0, 1, ">="]} # for straw polls
  ranking: {title: Ranking, method: stv} # for straw polls

# EDIT: no proxies count. To allow them, add `delegation: {quorum: true, most: 2}` to the steps of
# the kind `vote`, except in a secret election. `most` is how many proxies one member can carry.
tracks:
  proposal:
    title: Proposal
    categories: [proposal]
    managers: [author] # authors can stop their own proposal, also during its vote
    steps:
      - {name: discussion, kind: discussion, at_least: 3d, at_most: 7d, late: next}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}

  # A resolution is seconded, and all members get 10 days' notice of it. It is then debated at a
  # meeting that was announced 10 days ahead. The presiding member calls it and opens its vote.
  # During the debate, members can make the three motions in `takes`, which need no call.
  resolution:
    title: Resolution at a meeting
    categories: [resolution]
    max_open: 4 # for each author, so that nobody can fill a meeting
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject, keep_reviews: true}
      - {name: notice, kind: discussion, notice: 10d, takes: [urgent]}
      - {name: debate, kind: discussion, at_least: 2m, at_most: 1h, late: next,
         meeting: {notice: 10d}, takes: [amend-motion, postpone, close-debate]}
      - {name: vote, kind: vote, by: [members], policy: meeting-majority, open_for: 5m,
         meeting: {notice: 10d}}

  urgent: # a meeting lets a resolution skip the rest of its notice
    title: Treat it as urgent
    effects: [{proposal.move: {to: debate}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 10d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: urgency, open_for: 5m,
         meeting: {notice: 10d}}

  amend-motion:
    title: Amend the motion
    effects: [{proposal.amend: {}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: meeting-majority, open_for: 5m,
         meeting: {notice: 10d}}

  postpone: # until its author starts it again
    title: Postpone the motion
    effects: [{proposal.move: {to: postpone}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: meeting-majority, open_for: 5m,
         meeting: {notice: 10d}}

  close-debate:
    title: Close the debate
    effects: [{proposal.move: {to: vote}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: meeting-two-thirds, open_for: 5m,
         meeting: {notice: 10d}}

  accounts: # waits for the meeting `annual`
    title: Approve the annual accounts
    categories: [accounts]
    from: [board]
    steps:
      - {name: debate, kind: discussion, at_least: 2m, at_most: 1h, late: next,
         meeting: {notice: 10d, name: annual}, takes: [close-debate]}
      - {name: vote, kind: vote, by: [members], policy: meeting-majority, open_for: 5m,
         meeting: {notice: 10d, name: annual}}

  special-meeting: # a quarter of the members call a meeting, which the board cannot cancel
    title: Ask for a special meeting
    may: [meeting.call]
    steps:
      - {name: petition, kind: review, by: [members], conditions: ["approve >= 1/4 of roll"],
         objections: ignore, self_review: true, within: 30d, late: reject}

  admit:
    title: Admit an applicant
    admits: true
    steps: [{name: vote, kind: vote, by: [members], policy: admission, open_for: 7d}]

  # The cluster begins an election six weeks before the terms end, or when two seats are vacant.
  # The first two steps hold it at the annual meeting, if that comes within 12 weeks. If it does not,
  # if it fails, or if seats are vacant, the other steps hold a postal vote.
  # If seats stay open, a runoff has the best two candidates for each. After a tie, the members vote
  # again on the tied candidates. If too few vote by post, a second vote needs no quorum, but a
  # secret one needs three ballots and running trustees. A failed election is repeated. The track
  # `amend` has open ballots, so the members can always remove `hidden`.
  election:
    title: Election
    elects: {group: board, before: 42d}
    steps:
      - {name: floor-nominations, kind: discussion, at_least: 2m, at_most: 30m, late: next,
         takes: [nominate], meeting: {notice: 10d, name: annual},
         routes: {no_meeting: nominations}}
      - {name: floor-vote, kind: vote, by: [members], policy: meeting-election, open_for: 3m,
         meeting: {notice: 10d, name: annual}, attempts: 4,
         routes: {passed: enact, runoff: floor-vote, tied: floor-vote,
                  no_quorum: vote, no_meeting: vote}}
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 7d,
         routes: {passed: enact, runoff: vote, tied: vote, no_quorum: second-vote}}
      - {name: second-vote, kind: vote, by: [members], policy: second-vote, open_for: 14d,
         routes: {runoff: second-vote, tied: second-vote}}

  nominate: # puts a member on the ballot of an election
    title: Nominate a candidate
    effects: [{option.add: {member: $member}}]
    steps: []

  vacancy: # fills a single vacant seat for the rest of its term
    title: Fill a vacant seat
    effects: [{group.add: {group: board, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 7d}]

  recall:
    title: Recall from the board
    effects: [{group.remove: {group: board, members: [$member]}}]
    steps: [{name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 7d}]

  early-election: # the board stays until its successors are elected
    title: Elect a new board early
    effects: [{group.call-election: {group: board, seats: all, term: whole}}]
    steps: [{name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 7d}]

  membership: # the members suspend or expel somebody, or overrule a recovery
    title: Change a membership
    may: [membership, recover, member.revoke]
    steps: [{name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 7d}]

  amend:
    title: Change the rules
    may: [rules]
    steps:
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 14d, late: next}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 7d}

# EDIT: officers set the place, and move it within `movable`. Z means UTC. For a local time,
# write `at: 2027-03-20 14:00, zone: Europe/Berlin`.
meetings:
  annual: {title: Annual meeting, at: 2027-03-20 14:00Z, for: 4h, repeat: yearly, movable: 30d}
