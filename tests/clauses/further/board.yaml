# A board with quick elections, for winners.c. This file is valid in version 5 too.
title: A board
groups:
  board: {seats: 3, term: 100d, holdover: 30d}
  clerk: {initial: [ada]}
powers: {rules: [clerk], membership: [clerk], nodes: [clerk], "group:board": [clerk]}
policies:
  majority: {method: yesno, pass: [1, 2, ">"]}
  election: {method: approval, pass: [0, 1, ">"], quorum: [1, 10, heads]}
tracks:
  election:
    elects: {group: board, before: 20d}
    steps:
      - {name: nominations, kind: discussion, at_least: 2d, at_most: 2d, late: next,
         takes: [nominate]}
      - {name: vote, kind: vote, policy: election, open_for: 2d, routes: {tied: vote}, attempts: 2}
  nominate: {effects: [{option.add: {member: $member}}], steps: []}
  office:
    may: ["group:board"]
    steps: [{name: vote, kind: vote, policy: majority, open_for: 10d}]
  amend:
    may: [rules]
    steps: [{name: vote, kind: vote, policy: majority, open_for: 1d}]
