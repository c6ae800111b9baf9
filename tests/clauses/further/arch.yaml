# The bylaws of Arch Linux's Trusted Users, as far as docs/reference/CLAUSES.md says (T1 and
# onwards). It follows tu-bylaws.adoc of https://github.com/archlinux/tu-bylaws.
title: Bylaws of the Trusted Users
reads: public
default_category: proposal

powers:
  register: [members]
  nodes: [members]

policies:
  standard: {method: yesno, pass: [1, 2, ">"], quorum: [66, 100, heads]}
  strict: {method: yesno, pass: [1, 2, ">"], quorum: [75, 100, heads]}

# Without a quorum, a proposal is discussed and voted on once more, and then rejected.
tracks:
  proposal:
    categories: [proposal]
    steps:
      - {name: discussion, kind: discussion, at_least: 5d, at_most: 5d, late: next, attempts: 2}
      - {name: vote, kind: vote, policy: standard, open_for: 7d, routes: {no_quorum: discussion}}

  addition:
    admits: true
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 2, objections: ignore,
         within: 30d}
      - {name: discussion, kind: discussion, at_least: 14d, at_most: 14d, late: next, attempts: 2}
      - {name: vote, kind: vote, policy: standard, open_for: 7d, routes: {no_quorum: discussion}}

  removal:
    effects: [{member.update: {id: $member, status: retired}}]
    recuse: true
    steps:
      - {name: second, kind: review, by: [members], approvals: 1, objections: ignore, within: 30d}
      - {name: discussion, kind: discussion, at_least: 7d, at_most: 7d, late: next, attempts: 2}
      - {name: vote, kind: vote, policy: strict, open_for: 7d, routes: {no_quorum: discussion}}

  removal-of-inactive:
    effects: [{member.update: {id: $member, status: retired}}]
    recuse: true
    steps:
      - {name: discussion, kind: discussion, at_least: 3d, at_most: 3d, late: next, attempts: 2}
      - {name: vote, kind: vote, policy: standard, open_for: 5d, routes: {no_quorum: discussion}}

  amend: # has further calls instead of a second round
    may: [rules]
    steps:
      - {name: discussion, kind: discussion, at_least: 5d, at_most: 5d, late: next}
      - {name: vote, kind: vote, policy: strict, open_for: 7d}
