/* The shapes of objects in answers, in the notation of docs/reference/PROTOCOL.md. See schema.h.
 *
 * S(name, text): the text is Markdown. It begins with the notation, or with "nil" if the object can
 * be missing. */
#ifndef SCHEMA_SHAPES_H
#define SCHEMA_SHAPES_H

#define SCHEMA_SHAPES(S) \
    S(member, \
      "`{id, number, name, kind, key: bin 32, weight, classes: [..], roles: [..], status: " \
      "\"active\", \"applicant\", \"suspended\", \"retired\", \"historic\" or \"revoked\", " \
      "index, time, model: str or nil}` (`index`, `time` of admission; `key` is the oldest one " \
      "in " \
      "force)") \
    S(policy, "`{id, version, author, index, time, policy: policy map with all defaults}`") \
    S(proposal, \
      "`{id, number, title, category, author, stage, revision, sha256, index, time, " \
      "revised: time of the revision, poll: id or nil (the latest it was put in), " \
      "replaces: [id], standing, track: id, step: step or nil, body?, history?}`; stage is " \
      "`submitted`, `voting`, `accepted`, `rejected`, `revision` or `withdrawn`. `author` " \
      "is the present one; `history` has that of each revision") \
    S(standing, \
      "nil if the proposal is not accepted, or `{state: \"in_force\" or \"superseded\", " \
      "decision: \"poll/question\" that accepted it, superseded_by: nil or the proposal " \
      "that replaced it, upheld_by: nil or the latest attempt that failed, upheld: number " \
      "of such attempts}`. An attempt is a proposal that was to replace this one, or the " \
      "`poll/question` of another vote on this one. Nil under versions 2 and 3") \
    S(poll, "`{id, number, title, state, author (empty if the cluster opened the poll for a " \
            "track), opened_at, closes_at, closed_at or nil, closed_by: nil, \"deadline\", " \
            "\"settled\", \"chair\" or \"cancelled\", closed_early, index, roll: {heads, " \
            "weight}, ballots: voters with a valid ballot, voted: members of the electorate with " \
            "one, quorum_missing, roll_number, electorate: [classes], imported: nil or {source, " \
            "sha256}, category: label or nil, asked: bin 32 or nil, delegation?: " \
            "delegations, questions?: [tally]}`. `quorum_missing` is how many answers the " \
            "quorums of an open poll still need, or how much weight: the most that any question " \
            "needs. Polls with the same `roll_number` have the same roll") \
    S(tally, "`{question, title, proposal or nil, proposal_revision, policy: id, policy_version, " \
             "method, rule: policy map, ballots, answers, yes: [heads, weight], no: [heads, " \
             "weight], abstain: [heads, weight], scored: [heads, weight], score_sum, left_out, " \
             "roll: {heads, weight, veto_class, experts}, verdict, carried: nil or {yes, no, " \
             "abstain, scored, score_sum, votes?: by option} (the part that delegates carried, " \
             "beside the other figures), supersedes: nil or \"poll/question\", replaces: " \
             "[proposals that are superseded if it passes], options?: [{id, title, proposal: id " \
             "or nil, proposal_revision: number}], seats?: number, none?: str or nil, order?: " \
             "\"shuffled\" or \"fixed\", result?: count, tiebreaks?: [{where: str, options: " \
             "[id], seats?: number, by: str, to?: [id], out?: [id]}]}` of a question; the last " \
             "six if it has options. `tiebreaks` are the `ties` of the count that a rule " \
             "resolved and that may have decided a seat") \
    S(count, \
      "`{winners: [id] (in the order of election, if the question passed), sure: [id] (if it is " \
      "tied: the options that have a seat anyway), leading: [id] (by the count alone, whatever " \
      "the gates say), ties: [{where: str, options: [id], seats?: number, place?: number, by?: " \
      "str, to?: [id], out?: [id]}], passes: [id]}` of a question with options, with carried " \
      "votes. `where` is `last seats`, `order` or a stage, and `by` is `nobody`, `listed` or " \
      "`earlier stage`. By method, it also has `{approvals, of}`; `{sums, of}`; `{pairs: {x: {y: " \
      "weight that prefers x to y}}, paths: {x: {y: strength}}, order: [[id]]}`; or `{first, " \
      "valid, quota, stages: [{what, votes (in 1/100000), spent, lost, elected: [id]}]}`") \
    S(delegations, \
      "nil if delegations do not count in the poll, or `{steps: number, quorum: bool, carried: " \
      "[heads, weight], lost: {no_ballot, not_on_roll, circle, too_far, revoked} (voters by " \
      "reason), carriers: [{member, heads, weight}] (at most 100)}`; zeros while the poll is " \
      "open") \
    S(step, "`{version (of the track), name, kind, number, of: number of steps, state: " \
            "\"active\", \"returned\" (waits for a revision), \"done\", \"rejected\" or " \
            "\"withdrawn\", stuck: nil or why it waits for a chair, since, due, late: bool, by: " \
            "nil or the class or role that reviews, approvals, needed, objections, allowed, " \
            "concerns: open ones, tasks: unfinished ones, poll: id or nil, report_due}`; nil on " \
            "the track `direct`. Times and numbers that its kind does not have are 0. " \
            "[TRACKS](../guides/TRACKS.md#what-chairs-do) has the values of `stuck`") \
    S(track, "`{id, version, author, index, time, track: track map with all defaults}`; only " \
             "`direct` has no steps") \
    S(verdict, \
      "`{outcome, text, support: [have, of], passes: bool, quorum: [have, of], quorum_met: " \
      "bool, veto: [have, of], veto_rejects, veto_revises, approvals, objections, " \
      "experts_met}`: the present state of an open poll, and the final one of a closed poll") \
    S(decision, \
      "`{poll, question, id: \"poll/question\", outcome, text, tally, index, time, reason: " \
      "text of a cancellation or \"\", closed_early, delegation: delegations, superseded_by: nil " \
      "or " \
      "\"poll/question\", replaced_by: nil or the proposal of `superseded_by` if it " \
      "replaced this one, upheld_by: [\"poll/question\", ...] (votes that failed to " \
      "supersede it, at most 100), roll_changes: [{member, what: " \
      "\"suspended\"|\"retired\"|\"active\"|\"weight\"|\"classes\"|\"roles\"|\"revoked\"|" \
      "\"applicant\"|\"historic\", " \
      "index}]}` (`roll_changes`: members of the roll changed while the poll was open, at " \
      "most 100)") \
    S(closed_early, \
      "nil, or `{by: member id, before_end: ms}`: the chair who closed or cancelled the " \
      "poll, and how long before `closes_at`. Also nil for imported polls, and for those " \
      "that ended under versions 2 and 3") \
    S(ballot, \
      "`{poll, member, ballot: n, index, position, time, claimed_at or nil, weight, " \
      "imported: nil or {file, sha256, timestamp}, by: nil or {model: str, version: str or nil, " \
      "prompt: bin 32, question: bin 32}, answers: [{q, a, veto (counted as one), review or nil, " \
      "why: str or nil}]}`. With options, `veto` is an array of option ids, and `review` a map") \
    S(comment, \
      "`{comment: n, on, place: n in the thread, author, kind, open: bool, reply_to: n or " \
      "nil, voter or nil, index, time, version: number of texts, edited: ms or 0, " \
      "resolved: nil or {by, time}, hidden: nil or {by, time, reason}, body: str or nil if " \
      "hidden}`") \
    S(task, "`{task: its number, place, on: \"decision/POLL/QUESTION\", \"proposal/ID\" or " \
            "\"meeting/ID\", title, status: \"open\", \"doing\", \"done\" or \"dropped\", due: " \
            "ms or 0, time, changed, changes, owner, author}` (`time`, `author`: when and by " \
            "whom it was added; `changed`: the latest of its `changes`)") \
    S(delegation, \
      "`{place, member, to: id or nil (nobody votes for the member), poll: id or nil, " \
      "category: label or nil, until: ms or 0, index, time}`") \
    S(entry, "`{index, term, type: \"batch\"|\"barrier\"|\"configuration\", time, log_time?, " \
             "closes: [poll ids closed by the leader in it], commands: [{command: bin, code: " \
             "str}], notices?: [bin]}` (`notices` in batches of version 2); `time` is the " \
             "leader's timestamp, and `log_time` exists if log time was set back and differs. " \
             "`code` is the result of the command. A copy of an earlier command has the same " \
             "code, so count commands once, by their envelope")

#endif
