method: score
min: 1
max: 10
pass: [1, 2, ">"]
veto: {class: guard, trigger: [score, 2], justification: 10, share_of: answered, reject: [1, 2], revise: [1, 3]}
