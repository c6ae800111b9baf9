# The bylaws of an association that decides at meetings, under Robert's Rules of Order.
# Left out: the order of speakers, most of the precedence among motions, and amending an amendment.
#
# Admit your members first, and change the places that are marked with EDIT. `initial` lists the ids
# of a group's first holders, as in `initial: [ada, bob]`. The template `team` explains the format.
# See what the file would do before you adopt it:  conclave constitution plan FILE

title: Bylaws of the association # EDIT
default_category: motion # for proposals that name no category

groups:
  # `holdover` lets an officer stay for up to 90 days after the term, until a successor is elected.
  # If you leave an office empty, its election begins right after the adoption.
  # To elect at the annual meeting, end the term a week later: `[{id: ada, until: 2028-03-27}]`.
  president: {title: President, seats: 1, term: 365d, holdover: 90d, initial: []} # EDIT
  secretary: {title: Secretary, seats: 1, term: 365d, holdover: 90d, initial: []} # EDIT
  committee: {initial: []} # reviews the motions that are referred to it; needs two members

# A power lets an officer act alone. Nobody has the power `membership`, because an officer who can
# admit members could invent voters.
powers:
  register: [secretary] # let newcomers in as applicants, who have no vote
  recover: [president, secretary] # together, confirm a new key for a member who has lost all keys
  depart: [president, secretary] # together, record that a member has left, unless anybody objects
  nodes: [president, secretary] # run the servers
  meetings: [president, secretary] # call meetings besides those at the end of this file
  preside: [president, secretary] # call each item, open its vote, and close the meeting
  minutes: [secretary] # write and correct the minutes
  polls: [members, president] # ask quick questions, which bind nobody; the president can end them
  moderate: [president] # hide comments
  group:committee: [president] # appoint and dismiss its members

# The rules of the room. An open vote ends after a minute once all who are present have voted. The
# presiding member can add five minutes to a vote, once. The item on the floor can go on for an hour
# after a meeting's end. A petition calls one meeting, of up to six hours.
room: {early_close: 1m, extend: 5m, overtime: 1h, special_meeting: 6h}

# A policy says how a vote is counted. The first three policies are for meetings, at which a fifth of
# the voters (`roll`) must be `present`. A member is present after voting or pressing "I am here".
# A third of those must vote, because people go home without saying so.
# The other policies are for votes between meetings ("by mail"), in which a fifth of the voters must
# cast a ballot. These votes change members and rules, so their conditions keep a few members from
# deciding while the others abstain.
# EDIT: the quorum is each `1/5 of roll` and `[1, 5, heads]`.
policies:
  majority:
    method: yesno
    pass: [1, 2, ">"]
    conditions: ["present >= 1/5 of roll else no_quorum",
                 "yes + no + abstain >= 1/3 of present else no_quorum"]
  two-thirds:
    method: yesno
    pass: [2, 3, ">="]
    conditions: ["present >= 1/5 of roll else no_quorum",
                 "yes + no + abstain >= 1/3 of present else no_quorum"]
  urgency:
    method: yesno
    pass: [2, 3, ">="]
    conditions: ["present >= 1/5 of roll else no_quorum", "yes >= 1/4 of roll"]
  majority-by-mail: {method: yesno, pass: [1, 2, ">"], quorum: [1, 5, heads],
                     conditions: ["yes > abstain", "yes >= 1/10 of roll", "yes >= 2"]}
  two-thirds-by-mail: {method: yesno, pass: [2, 3, ">="], quorum: [1, 5, heads],
                       conditions: ["yes > abstain", "yes >= 1/10 of roll", "yes >= 2"]}
  # Each voter chooses one candidate, and the winner needs more than half of the ballots.
  # EDIT: `hidden` makes elections secret for good once the group has trustees and three or more
  # members, all of equal weight. Until then they are public. Remove it to keep them public.
  election: {method: approval, most: 1, pass: [1, 2, ">"],
             hidden: secret-if-possible, quorum: [1, 5, heads]}
  meeting-election: {method: approval, most: 1, pass: [1, 2, ">"],
                     hidden: secret-if-possible, quorum: [1, 5, heads],
                     conditions: ["present >= 1/5 of roll else no_quorum"]}
  # This follows an election without a quorum.
  second-vote: {method: approval, most: 1, hidden: secret-if-possible, pass: [1, 2, ">"]}

# A track lists the steps of a proposal. In most tracks, another member must first second the
# proposal. That step is a review which needs one approval and ignores objections. A step with
# `meeting` waits for the next meeting that was announced at least 10 days ahead.
tracks:
  # A motion is seconded, and all members get 10 days' notice of it. It is then debated at a meeting,
  # and put to the vote. During the debate, members can make the four kinds of subsidiary motions
  # that `takes` lists. These are voted on first, one at a time. The presiding member opens the vote.
  # After an hour of debate, anybody present can.
  motion:
    title: Motion
    categories: [motion, suspend-rules] # suspending the rules needs two thirds
    max_open: 4 # for each author, so that nobody can fill a meeting
    repeal: [rescind] # only that track can undo an adopted motion
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject, keep_reviews: true} # an amended motion need not be seconded again
      - {name: notice, kind: discussion, notice: 10d, takes: [urgent]}
      - {name: debate, kind: discussion, at_least: 2m, at_most: 1h, late: next,
         meeting: {notice: 10d}, takes: [amend-motion, postpone, refer, close-debate]}
      - {name: vote, kind: vote, by: [members], open_for: 5m, policy: majority,
         policies: {suspend-rules: two-thirds}, meeting: {notice: 10d}, routes: {passed: enact},
         delegation: {most: 2}} # EDIT: proxies count only with this key, up to 2 for each member
      # The vote's `routes` skip this step, so only a motion to `refer` leads here. The motion
      # returns to the debate when two members of the committee approve it, or after 90 days.
      - {name: committee, kind: review, by: [committee], approvals: 2, objections: ignore,
         within: 90d, routes: {done: debate, late: debate}}
      - {name: enact, kind: enact}

  urgent: # a meeting lets a motion skip the rest of its notice
    title: Treat it as urgent
    effects: [{proposal.move: {to: debate}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 10d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: urgency, open_for: 5m,
         meeting: {notice: 10d}}

  # The next four tracks are for subsidiary motions, which concern the motion under debate:
  #   conclave proposal amend MOTION
  #   conclave proposal motion MOTION postpone
  amend-motion: # if the amendment passes, its text replaces the text of the motion
    title: Amend the motion
    effects: [{proposal.amend: {}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {most: 2}}

  postpone: # sets the motion aside until its author starts it again
    title: Postpone the motion
    effects: [{proposal.move: {to: postpone}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {most: 2}}

  refer: # sends the motion to its step `committee`
    title: Refer it to the committee
    effects: [{proposal.move: {to: committee}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {most: 2}}

  close-debate: # needs two thirds, because it silences the minority
    title: Close the debate
    effects: [{proposal.move: {to: vote}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 1d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 5m,
         meeting: {notice: 10d}, delegation: {most: 2}}

  accounts: # waits for the meeting `annual`
    title: Approve the annual accounts
    categories: [accounts]
    from: [president, secretary]
    steps:
      - {name: debate, kind: discussion, at_least: 2m, at_most: 1h, late: next,
         meeting: {notice: 10d, name: annual}, takes: [close-debate]}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d, name: annual}, delegation: {most: 2}}

  rescind: # undoes an adopted motion, which its author names with `--replaces`
    title: Rescind a motion
    max_open: 1
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: notice, kind: discussion, notice: 10d}
      - {name: vote, kind: vote, by: [members], policy: two-thirds, open_for: 5m,
         meeting: {notice: 10d}, delegation: {most: 2}}

  appeal: # overrules the president. `may` lets the proposal use these two powers
    title: Appeal against the president
    max_open: 1
    may: [moderate, "group:committee"]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 5m,
         meeting: {notice: 10d}, delegation: {most: 2}}

  # A petition for a meeting. When ten members approve, the meeting is called without a vote. The
  # author can be one of the ten. No officer can move or cancel such a meeting.
  special-meeting:
    title: Ask for a special meeting
    may: [meeting.call]
    steps:
      - {name: petition, kind: review, by: [members], approvals: 10, # EDIT
         objections: ignore, self_review: true, within: 30d, late: reject}

  # The votes of the tracks below are "by mail", so they need no meeting.

  join: # an applicant applies, and becomes a member if the vote passes
    title: Admit an applicant
    from: [applicants]
    effects: [{member.update: {id: $author, status: active}}]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: majority-by-mail, open_for: 7d}

  # The cluster begins an election by itself, six weeks before the term ends or for the rest of a
  # vacated term. The first two steps hold it at the annual meeting, if that comes within 12 weeks.
  # If it does not, if it fails, or if the office is vacant, the other steps hold a vote by mail.
  # If no candidate has a majority, a runoff has the best two. If the runoffs end without a
  # majority too, a new election begins.
  elect-president:
    title: Elect the president
    elects: {group: president, before: 42d, vacancy: rest}
    steps:
      - {name: floor-nominations, kind: discussion, at_least: 2m, at_most: 30m, late: next,
         takes: [nominate], meeting: {notice: 10d, name: annual},
         routes: {no_meeting: nominations}}
      - {name: floor-vote, kind: vote, by: [members], policy: meeting-election, open_for: 3m,
         meeting: {notice: 10d, name: annual}, attempts: 4,
         routes: {passed: enact, runoff: floor-vote, no_quorum: vote, no_meeting: vote}}
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 7d,
         routes: {passed: enact, runoff: vote, no_quorum: second-vote}}
      - {name: second-vote, kind: vote, by: [members], policy: second-vote, open_for: 14d,
         routes: {runoff: second-vote}}

  elect-secretary:
    title: Elect the secretary
    elects: {group: secretary, before: 42d, vacancy: rest}
    steps:
      - {name: floor-nominations, kind: discussion, at_least: 2m, at_most: 30m, late: next,
         takes: [nominate], meeting: {notice: 10d, name: annual},
         routes: {no_meeting: nominations}}
      - {name: floor-vote, kind: vote, by: [members], policy: meeting-election, open_for: 3m,
         meeting: {notice: 10d, name: annual}, attempts: 4,
         routes: {passed: enact, runoff: floor-vote, no_quorum: vote, no_meeting: vote}}
      - {name: nominations, kind: discussion, at_least: 14d, at_most: 14d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 7d,
         routes: {passed: enact, runoff: vote, no_quorum: second-vote}}
      - {name: second-vote, kind: vote, by: [members], policy: second-vote, open_for: 14d,
         routes: {runoff: second-vote}}

  # Puts a member on the ballot at once:
  #   conclave proposal nominate election.president.1 bob
  nominate:
    title: Nominate a candidate
    effects: [{option.add: {member: $member}}]
    steps: []

  remove-officer: # the member whom the author names with `--member` loses either office
    title: Remove an officer
    effects:
      - group.remove: {group: president, members: [$member]}
      - group.remove: {group: secretary, members: [$member]}
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds-by-mail, open_for: 7d}

  membership: # suspends or expels members, or replaces lost keys if the officers cannot
    title: Change a membership
    may: [membership, recover]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: reject}
      - {name: vote, kind: vote, by: [members], policy: two-thirds-by-mail, open_for: 14d}

  amend: # changes these bylaws. It needs no meeting, so no officer can block it
    title: Change the rules
    may: [rules]
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d,
         late: next} # even without a second, because all others may be gone
      - {name: notice, kind: discussion, at_least: 30d, at_most: 30d, late: next}
      - {name: vote, kind: vote, by: [members], policy: two-thirds-by-mail, open_for: 14d}

# EDIT: officers move a meeting only within `movable`. `at` is the start of any occurrence.
# Z means UTC. For a local time, write `at: 2027-01-12 18:00, zone: Europe/Berlin`.
meetings:
  regular: {title: Regular meeting, at: 2027-01-12 18:00Z, for: 3h, repeat: monthly}
  annual: {title: Annual meeting, at: 2027-03-20 14:00Z, for: 4h, repeat: yearly, movable: 30d}
