method: yesno
base: eligible
pass: [2, 3, ">="]
quorum: [1, 2, weight]
