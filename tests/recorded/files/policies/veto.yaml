title: Majority with a veto
for: risky changes
method: yesno
pass: [1, 2, ">"]
quorum: [1, 3, heads]
veto: {class: guard, trigger: explicit, justification: 10, share_of: roll, reject: [1, 1], revise: [1, 2]}
