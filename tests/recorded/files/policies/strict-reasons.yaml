method: yesno
base: cast
pass: [1, 2, ">"]
rationale: {mode: required, min: 20, max: 500, sections: [Benefits, Risks]}
revote: final
by: required
early_close: {min_open_ms: 3600000}
