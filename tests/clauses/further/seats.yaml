# A small body for the stories of eligibility.c, which write the rules for its seats into it.
title: Seats
groups:
  head: {seats: 1, term: 100d, holdover: 20d}
  auditor: {seats: 1, term: 100d, holdover: 20d}
  panel: {seats: 3, term: 100d}
  guild: {pause: true}
  root: {initial: [ada]}
  clerk: {}
powers:
  rules: [root]
  membership: [root]
  group:head: [root]
  group:auditor: [root]
  group:panel: [root]
  group:guild: [root]
policies:
  majority: {method: yesno, pass: [1, 2, ">"]}
  election: {method: approval, pass: [0, 1, ">"]}
tracks:
  elect-head:
    elects: {group: head, before: 10d}
    steps: &election
      - {name: names, kind: discussion, at_least: 2d, at_most: 2d, late: next, takes: [nominate]}
      - {name: vote, kind: vote, policy: election, open_for: 2d}
  elect-auditor: {elects: {group: auditor, before: 10d}, steps: *election}
  nominate: {effects: [{option.add: {member: $member}}], steps: []}
  elect-panel:
    effects: [{group.elect: {group: panel, members: [$member]}}]
    steps: &vote [{name: vote, kind: vote, policy: majority, open_for: 1d}]
  amend: {may: [rules], steps: *vote}
