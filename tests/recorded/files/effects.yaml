title: Rules of the hive
groups:
  leader: {seats: 1, term: 365d, initial: [ada]}
  core: {title: The core team}
  clerk: {}
powers: {"group:clerk": [leader], polls: [members], moderate: [leader]}
policies:
  most: {method: yesno, pass: [1, 2, ">"], quorum: [1, 4, heads]}
tracks:
  plain:
    categories: [routine]
    managers: [leader]
    steps: [{name: vote, kind: vote, policy: most, open_for: 1h}]
  offices:
    may: ["group:leader", membership]
    steps: [{name: vote, kind: vote, by: [core], policy: most, open_for: 1h}]
  leave:
    effects: [{member.revoke: {id: $member}}]
    recuse: true
    steps:
      - {name: sponsors, kind: review, by: [members], approvals: 1, objections: ignore, within: 3d}
      - {name: vote, kind: vote, policy: most, open_for: 1h}
      - {name: wait, kind: enact, after: 7d}
  amend:
    may: [rules]
    steps: [{name: vote, kind: vote, policy: most, open_for: 2d}]
