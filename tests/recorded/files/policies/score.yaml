title: Mean score
method: score
min: 1
max: 10
pass: [60, 100, ">="]
