title: Quick
for: small changes
categories: [docs]
steps:
  - {name: check, kind: review, by: chair, approvals: 1, within: 2d}
  - {name: vote, kind: vote, policy: simple-majority, open_for: 3d, classes: [core], delegation: {}}
  - {name: work, kind: work, within: 14d, report_every: 2d, late: escalate}
