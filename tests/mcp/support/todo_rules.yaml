# A constitution under which every kind of to-do item occurs (test_todo.mjs).
title: Every kind of item
confirm_joins: true
groups:
  officers: {initial: [ada, chair]}
  judges: {initial: [cy]}
  helpers: {initial: [bob]}
  auditors: {initial: [ada, chair]}
  council: {seats: 1, term: 900d}
  senate: {seats: 1, term: 900d}
powers:
  register: [officers]
  membership: [officers]
  recover: [officers]
  depart: [officers]
  meetings: [officers]
  polls: [officers]
  nodes: [officers]
  rules: [officers]
  group:auditors: [officers]
policies:
  simple-majority: {method: yesno, pass: [1, 2, ">"], quorum: [1, 2, heads]}
  choose: {method: approval, pass: [0, 1, ">="]}
tracks:
  review:
    categories: [review]
    managers: [officers]
    steps:
      - {name: first, kind: review, by: [members], approvals: 1, within: 2h, late: escalate}
      - {name: second, kind: review, by: [judges], approvals: 1, within: 2h}
      - {name: talk, kind: discussion, at_least: 90d, at_most: 99d}
      - {name: vote, kind: vote, policy: simple-majority, open_for: 4h}
  audited:
    categories: [audited]
    managers: [officers]
    steps:
      - {name: review, kind: review, by: [members], conditions: ["approve >= 1"], within: 2h}
      - {name: enact, kind: enact}
      - {name: audit, kind: review, by: [members], approvals: 1, within: 9d}
      - {name: work, kind: work, within: 2h, late: escalate}
  tolerant:
    categories: [tolerant]
    steps: [{name: review, kind: review, by: [members], approvals: 2, objections: 1, within: 2h, keep_reviews: true},
            {name: vote, kind: vote, policy: simple-majority, open_for: 4h}]
  sponsored:
    categories: [sponsored]
    steps: [{name: review, kind: review, by: [members], approvals: 2, objections: ignore, within: 2h},
            {name: vote, kind: vote, policy: simple-majority, open_for: 4h}]
  lazy:
    categories: [lazy]
    steps: [{name: review, kind: review, by: [members], approvals: 0, at_least: 3d, routes: {objected: postpone}}]
  vote:
    categories: [vote]
    managers: [officers]
    steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 4h, attempts: 2}]
  sealed:
    categories: [sealed]
    steps: [{name: vote, kind: vote, by: [officers], policy: simple-majority, open_for: 1h, hidden: sealed, second: 4h}]
  work:
    categories: [work]
    steps:
      - {name: review, kind: review, by: [members], approvals: 1, within: 2h}
      - {name: talk, kind: discussion, at_least: 1d, at_most: 2d, ready: true}
      - {name: vote, kind: vote, by: [judges], policy: simple-majority, open_for: 1h}
      - {name: planning, kind: work, within: 9d, ready: true}
      - {name: execution, kind: work, within: 9d, report_every: 1d}
  motion:
    categories: [motion]
    steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 1h, meeting: {}}]
  join:
    from: [applicants]
    managers: [officers]
    admits: true
    steps: [{name: trial, kind: work, within: 9d}, {name: more, kind: work, within: 9d},
            {name: vote, kind: vote, policy: simple-majority, open_for: 4h}]
  checked:
    categories: [checked]
    steps: [{name: check, kind: review, by: [auditors], approvals: 1, within: 2h}]
  seat-auditor:
    from: [judges]
    effects: [{group.add: {group: auditors, members: [$member]}}]
    steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 1h}]
  expel:
    from: [judges]
    effects: [{member.revoke: {id: $member}}]
    steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 1h}]
  staff:
    may: [member.revoke, "group:auditors"]
    steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 2h}]
  nominate: {effects: [{option.add: {member: $member}}], steps: []}
  stand: {effects: [{option.add: {member: $author}}], steps: []}
  council:
    elects: {group: council, before: 200d}
    steps: [{name: nominations, kind: discussion, at_least: 90d, at_most: 90d, late: next, takes: [nominate]},
            {name: vote, kind: vote, policy: choose, open_for: 1d}]
  senate:
    elects: {group: senate, before: 200d}
    steps: [{name: nominations, kind: discussion, at_least: 90d, at_most: 90d, late: next, takes: [stand]},
            {name: vote, kind: vote, policy: choose, open_for: 1d}]
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 7d}]}
