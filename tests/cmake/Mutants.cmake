# One program conclave-sim-mutant-NAME for each seeded bug: the simulator with the file that has MUTANT(NAME) compiled anew, with
# CONCLAVE_MUTANT=NAME. The linker takes that object before it looks into the libraries. Never installed and not part of `all`:
# `tests/run --mutants` builds and runs them, and so does `tools/dev/campaign --mutants`.
#
# name | file, or two with + | what the bug is
set(MUTANTS
    "ack_before_sync|node/consensus/raft/writer.c|acknowledges a write before it is synced"
    "apply_before_commit|node/consensus/apply.c+node/consensus/invariants.c|applies and answers before a majority has the entry"
    "term_not_saved|node/consensus/raft/driver.c|does not save term and vote"
    "vote_not_saved|node/consensus/raft/driver.c|saves the term without the vote"
    "commit_index_goes_back|node/consensus/raft/driver.c+node/consensus/invariants.c|M7 off: the commit index may go back"
    "stale_rejection_accepted|node/consensus/raft/inbound.c|M4 off: accepts outdated rejections"
    "pre_vote_echoes_term|node/consensus/raft/outbound.c|M2 off: refused pre-votes echo the term"
    "append_not_split|node/consensus/raft/inbound.c|M1 off: a configuration may come second in a message"
    "change_does_not_wait|node/consensus/membership/membership.c|M3 off: a configuration change does not wait for the voter of the last one"
    "no_reply_table|governance/command.c|no table of replies: a copy has its effect again"
    "nonce_reuse_unnoticed|governance/command.c|a nonce used again gets the first command's reply"
    "expired_accepted|governance/command.c|expired commands have their effect"
    "suspended_leaves_roll|governance/command.c|who is suspended is dropped from the roll"
    "read_without_quorum|node/consensus/read/read.c|reads without asking a majority"
    "read_confirms_other_term|node/consensus/read/read.c|confirms a leader of another term"
    "read_before_apply|node/consensus/read/read.c|reads before the index is applied"
    "read_before_own_commit|node/consensus/read/read.c|a new leader reads before it knows what is committed"
    "last_entry_reapplied|node/consensus/state.c|applies the last entry again after a restart"
    "revote_counted_twice|governance/voting/ballot_apply.c|a revote is counted beside the first ballot"
    "deadline_by_client_clock|governance/voting/ballot_apply.c|the deadline is held against the client's clock"
    "last_instant_refused|governance/voting/ballot_apply.c|the last instant of a poll is too late"
    "final_ballot_replaced|governance/voting/ballot_apply.c|final ballots may be replaced"
    "veto_always_of_roll|governance/tally/tally.c|vetoes are always a share of the roll"
    "withdrawn_option_wins|governance/tally/contest_decide.c|an option that has withdrawn can win"
    "officer_strikes_candidate|governance/workflow/command/poll_change.c|a chair withdraws a candidate after the first ballot"
    "extended_without_end|governance/workflow/command/poll_change.c|a poll can be extended any number of times"
    "tie_passes|governance/tally/tally.c|a tie passes"
    "quorum_without_abstentions|governance/tally/tally.c|abstentions do not count for the quorum"
    "settled_too_early|governance/tally/tally_settled.c|closes early while the rest could still refuse"
    "checksum_ignored|node/log/log_record.c|checksums of entries are not looked at"
    "false_not_in_log|node/consensus/propose/forward.c|reports 'not in the log' for a command that may be in it"
    "ack_of_overwritten|node/consensus/raft/writer.c+node/consensus/invariants.c|acknowledges entries that were overwritten meanwhile"
    "suspended_on_roll|governance/poll/roll_draft.c|who is suspended gets on the roll"
    "veto_unjustified|common/ballot/answers.c|a veto needs no justification"
    "uncommitted_unbounded|node/consensus/propose/batch.c|M8 off: entries wait for a majority without bound"
    "signature_ignored|node/rpc/author.c|signatures are not looked at"
    "foreign_cluster_admitted|common/net/peers_in.c|nodes of other clusters are let in"
    "any_disk_admitted|common/net/peers_in.c|a node is let in with any disk"
    "failed_write_counts|node/consensus/replica.c|a write that failed counts as written"
    "vote_despite_failed_save|node/consensus/raft/driver.c|votes though the vote could not be saved"
    "wrong_callee_admitted|common/net/peers_in.c|a node that called another one is let in"
    "two_voters_lose_one|node/consensus/membership/membership.c|a cluster of two voters may lose one"
    "busy_attempt_accepted|node/consensus/propose/forward.c|an attempt that was answered busy may be accepted later"
    "stale_read_answer|node/consensus/read/read.c|accepts the answer to an earlier request"
    "replies_expire_early|governance/state/replies.c|replies are forgotten before their commands expire"
    "any_certificate_accepted|common/net/peers.c|any node's certificate stands for every node"
    "sign_before_durable|node/consensus/checkpoint/checkpoint.c|a signature is sent before it is durable"
    "final_too_early|node/consensus/checkpoint/checkpoint.c|a checkpoint is final with one cosignature too few"
    "wrong_size_saved|node/consensus/checkpoint/checkpoint_saved.c|the saved size is not the signed one"
    "closing_without_leaf|node/consensus/apply.c|closings have no leaf"
    "copy_has_command_leaf|node/consensus/apply.c|the leaf of a copy is that of a command"
    "checkpoint_not_resent|node/consensus/checkpoint/checkpoint.c|a node that missed the final checkpoint does not get it again"
    "keyless_leader_stalls|node/consensus/checkpoint/checkpoint_signers.c|no checkpoints while the leader has no key"
    "sole_voter_reuses_term|node/consensus/start.c|a single voter leads again in the same term after a restart"
    "standby_refuses_vote|node/consensus/raft/inbound.c|a standby refuses a vote that a voter may need"
    "timer_without_floor|node/consensus/raft/driver.c+node/consensus/replica.c|M6 off: no time between timeouts"
    "snapshot_accepted|node/consensus/raft/inbound.c|M5 off: a snapshot is given to the core"
    "chunk_with_uncommitted|node/consensus/catchup/catchup_source.c|a chunk has entries that are not committed"
    "silence_not_reset|node/consensus/membership/replacement.c|contact with a node does not reset its time of silence"
    "lost_log_keeps_vote|node/consensus/membership/lost_log.c|a node whose log is lost keeps its vote"
    "new_disk_votes_early|node/consensus/membership/lost_log.c|a new disk votes before its log is complete"
    "later_kind_known|governance/command.c|a kind of later rules is known before them"
    "raise_ignores_old_node|node/consensus/propose/consent.c|the leader raises the version although a node has not consented"
    "upgrade_in_old_format|node/consensus/propose/batch.c|an upgrade is in a batch format that older programs can read"
    "change_before_own_commit|node/consensus/membership/membership.c|a leader changes the configuration before an entry of its term is committed"
    "configuration_goes_back|node/consensus/raft/inbound.c|a follower goes back to a configuration before the last committed one"
    "leader_trusts_own_clock|node/consensus/propose/clocks.c|a leader stamps entries with its own clock, however wrong"
    "timer_runs_twice|governance/state/timer.c|a timer runs again with the next one"
    "anybody_edits_comment|governance/workflow/command/comment_apply.c|anybody may edit a comment"
    "reply_on_other_subject|governance/workflow/command/comment_apply.c|a reply may be on another subject"
    "withheld_text_shown|governance/text/withheld.c|answers have withheld texts"
    "anybody_withholds|governance/text/withholding.c|under a constitution, anybody may withhold texts"
    "suspended_may_act|governance/command.c|who is suspended may do what authors may"
    "finished_task_changed|governance/workflow/command/task_apply.c|a finished task can be changed"
    "anybody_reviews|governance/workflow/review/review.c|anybody may review a proposal"
    "past_meeting_changed|governance/meeting/meeting_apply.c|a meeting that is over can be changed"
    "open_concern_ignored|governance/workflow/workflow_step.c|a discussion ends while a concern is open"
    "work_never_ends|governance/workflow/workflow_step.c|work does not end with its last task"
    "failed_vote_advances|governance/workflow/workflow.c|a proposal goes on after a vote that failed"
    "track_poll_closes_late|governance/workflow/workflow_vote.c|the poll of a track's vote closes too late"
    "removed_key_accepted|governance/member_signature.c|commands that are signed with a removed key have their effect"
    "ended_access_key_accepted|governance/membership/join_apply.c|a link or spare key that has ended adds a device key"
    "foreign_access_key_accepted|governance/member_signature.c+governance/membership/join_apply.c|a link or spare key adds a device key to another member"
    "joined_invited_again|governance/membership/invite_apply.c|a member who has joined gets a new link"
    "any_ended_key_stops|governance/membership/recovery_stop.c|a key that has ended stops a recovery"
    "ended_link_asks|governance/open_link/open_link_apply.c|an open link that has ended takes requests"
    "option_revote_added|governance/tally/contest.c|a revote on options is added to the first ballot"
    "carried_options_ignored|governance/tally/contest_decide.c|carried votes for options are left out"
    "lead_settled_too_early|governance/tally/contest_settled.c|a question closes early while the rest could still turn the lead"
    "surplus_not_moved|governance/tally/stv.c|surpluses are not moved"
    "listed_order_breaks_tie|governance/tally/contest_decide.c|the listed order resolves a tie although the policy does not say so"
    "carried_weight_of_delegate|governance/closing/closing_lines.c|a carried vote has the weight of the delegate"
    "none_ignored|governance/tally/contest_decide.c|an option wins although most prefer none of these"
    "forgery_accepted|governance/member_signature.c|the state machine takes a forged signature for valid"
    "forwarded_unchecked|node/consensus/signature/forwarded.c|the leader proposes forwarded commands unchecked"
    "forger_quarantines_others|node/consensus/signature/blame.c|the checkpoint of a leader that accepted a forgery quarantines the others"
    "category_policy_ignored|governance/workflow/workflow_vote.c|the poll of a track's vote ignores the policy of the category"
    "track_poll_without_category|governance/workflow/workflow_vote.c|the poll of a track's vote has no category"
    "scoped_delegation_ignored|governance/closing/closing_lines.c|only delegations for all polls count"
    "delegation_expires_at_close|governance/closing/closing_lines.c|a delegation expires between the deadline and the closing"
    "delegation_chain_cut|governance/tally/carry.c|a chain of delegates has one step at most"
    "revoked_delegate_carries|governance/closing/closing_lines.c|a delegate whose keys are revoked carries votes"
    "carried_always_in_quorum|governance/tally/tally.c|carried votes always count for the quorum"
    "delegation_after_deadline|governance/delegation/delegation_apply.c|a delegation can be changed after the deadline of a poll"
    "all_options_win|governance/closing/decision_close.c|the proposals of all options get the outcome of the winner"
    "failed_options_not_rejected|governance/closing/decision_close.c|a failed question does not reject the proposals of its options"
    "rejected_option_blocked|governance/decision/poll_subjects.c|a proposal that was rejected as an option cannot be voted on again"
    "option_replaces_nothing|governance/closing/decision_close.c|a vote on options does not concern the proposals that they replace"
    "track_classes_ignored|governance/voting/poll_request.c|all members vote in the poll of a track that names classes"
    "carried_never_in_track_quorum|governance/voting/poll_request.c|carried votes never count for the quorum of a track's vote"
    "chair_poll_does_not_advance|governance/workflow/workflow.c|a chair's poll that passes does not move a proposal on its track"
)

# Bugs that show only under a constitution, so all their runs adopt one. The first word is the rule that the bug breaks (src/proof/audit/invariant.h).
set(CONSTITUTION_MUTANTS
    "leader_hides_outage|node/consensus/propose/pulses.c|outage: a new leader does not say that the cluster was down"
    "update_joins_without_power|governance/membership/member_power.c|cause: member.update adds to a group without its power"
    "inviter_confirms|governance/membership/join_apply.c|cause: the inviter may confirm the join"
    "registrar_admits|governance/open_link/open_link_apply.c|cause: the power `register` gives a stranger a vote"
    "any_key_confirms|governance/recovery/recovery.c|cause: confirmations of different keys are added up"
    "recovery_without_wait|governance/membership/recovery_apply.c|cause: a recovery has no wait"
    "recalled_officers_count|governance/membership/recovery_apply.c|cause: officers count although they have lost the power"
    "older_key_removable|governance/recovery/recovery_keys.c|cause: a recovered key can remove the keys that would stop it"
    "revision_keeps_reviews|governance/workflow/workflow_start.c|steps: under a constitution, a revision repeats no step"
    "effects_without_trial|governance/effect/effect_run.c|effects: those before a refused one stay"
    "any_power_for_effects|governance/group/power.c|effects: a track allows those of every power"
    "enactment_does_not_wait|governance/workflow/workflow_step.c|least_time: the step `enact` ignores `after`"
    "roll_shared_despite_recusal|governance/poll/roll_share.c|roll: polls share a roll although one recuses a member"
    "one_seat_too_many|governance/roster/holder.c|seats: a full group takes one more holder"
    "holdover_counted_twice|governance/group/seats.c|seats: a holder stays for twice the holdover"
    "straw_poll_decides|governance/voting/poll_open.c|no_force: a straw poll can decide a proposal"
    "amending_track_managed|governance/constitution/amendable.c|amendable: the amending track may have managers"
    "outdated_file_applied|governance/constitution/adopt.c|amendable: a file may replace one that is not in force"
    "absent_vote_forgotten|governance/workflow/workflow.c|progress: an amendment that lacked voters is on nobody's list"
    "further_call_unnoticed|governance/workflow/command/manager_apply.c|notices: a further call has none"
)

# Bugs of sealed and secret polls, so all their runs have such polls (tests/sim/sim_hidden.h).
set(HIDDEN_MUTANTS
    "share_before_close|governance/hidden/opening.c|a share is accepted while the poll is open"
    "share_due_before_close|governance/query/poll/query_hidden.c|trustees are asked for their shares while the poll is open"
    "false_share_accepted|governance/hidden/unseal.c|shares are not compared with their keys"
    "revision_counted_beside_first|governance/hidden/unseal.c|a revision does not replace the first ballot"
    "earlier_ballot_replaces|governance/hidden/hidden_cast.c|a ballot with an old number replaces a later one"
    "ballot_for_other_key|governance/hidden/hidden_cast.c|a ballot for another key is accepted"
    "copied_ballot_counts|common/hidden/sealed_ballot.c|a copy of another member's sealed ballot counts"
    "cancelled_after_close|governance/voting/poll_close.c|a hidden poll can be cancelled after its close"
    "secret_closed_early|governance/hidden/hidden_phase.c|a chair can close a secret poll before all have voted"
    "secret_with_weights|governance/hidden/hidden_draft.c|a secret poll can have unequal weights"
    "one_result_decides|governance/hidden/counting_step.c|one trustee's result decides a secret poll"
    "too_few_decrypted|common/hidden/secret_count.c|trustees decrypt although void ballots leave too few"
    "false_mix_counts|common/hidden/secret_count.c|the proof of a shuffle is not checked"
    "false_part_counts|common/hidden/secret_count.c|the proofs of a part are not checked"
    "other_terms_confirmed|governance/hidden/ceremony_apply.c|a trustee can confirm other terms"
    "complainer_blamed|governance/hidden/ceremony_apply.c|a complaint always unseats its author"
    "liar_keeps_seat|governance/trustee/ceremony.c|a proven liar takes part in the next attempt"
    "silent_trustee_stays|governance/trustee/ceremony.c|one silent trustee keeps a poll from its key"
    "trustee_trusts_log_time|proof/trustee/turn.c|a trustee opens a poll that a wrong clock has closed"
    "open_ballot_enters_log|governance/screen_hidden.c|a node submits an open ballot for a hidden poll"
    "early_share_enters_log|governance/screen_hidden.c|a node submits a share before the close"
    "bad_proofs_enter_log|node/rpc/hidden.c|a node submits a secret ballot with false proofs"
    "lagging_node_screens|node/rpc/hidden.c|a node refuses a ballot without catching up first"
)

add_custom_target(mutants)
set(MUTANT_TABLE "")
set(SHARDS 6) # the bugs are dealt in turn to so many tests
set(SHARD 0)
foreach(MUTANT IN LISTS MUTANTS CONSTITUTION_MUTANTS HIDDEN_MUTANTS)
    set(OPTION "")
    if(MUTANT IN_LIST CONSTITUTION_MUTANTS)
        set(OPTION --constitution)
    elseif(MUTANT IN_LIST HIDDEN_MUTANTS)
        set(OPTION --hidden)
    endif()
    string(REPLACE "|" ";" MUTANT "${MUTANT}")
    list(GET MUTANT 0 BUG)
    list(GET MUTANT 1 FILE)
    list(GET MUTANT 2 WHAT)
    set(NAME conclave-sim-mutant-${BUG})
    string(REPLACE "+" ";" SOURCES "${FILE}")
    list(TRANSFORM SOURCES PREPEND "${PROJECT_SOURCE_DIR}/src/")
    foreach(SOURCE IN LISTS SOURCES) # a bug that is nowhere would be looked for in vain
        file(STRINGS "${SOURCE}" PLACES REGEX "MUTANT\\(${BUG}\\)")
        if(PLACES STREQUAL "")
            message(FATAL_ERROR "tests/cmake/Mutants.cmake: ${SOURCE} has no MUTANT(${BUG})")
        endif()
    endforeach()
    add_executable(${NAME} EXCLUDE_FROM_ALL "${PROJECT_SOURCE_DIR}/tools/dev/conclave-sim/main.c" ${SOURCES})
    target_compile_definitions(${NAME} PRIVATE CONCLAVE_MUTANT=${BUG})
    # Analyzers read what is shipped: in a mutant, code that cannot be reached is the point.
    set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_link_libraries(${NAME} PRIVATE conclave_sim PkgConfig::RAFT PkgConfig::SODIUM)
    target_link_options(${NAME} PRIVATE ${TEST_LINKER})
    add_dependencies(mutants ${NAME})
    string(APPEND MUTANT_TABLE "${BUG}\t${FILE}\t${WHAT}\t${OPTION}\n")
    math(EXPR SHARD "${SHARD} % ${SHARDS} + 1")
    list(APPEND SHARD_BUGS_${SHARD} ${BUG})
endforeach()
file(GENERATE OUTPUT "${PROJECT_BINARY_DIR}/mutants.tsv" CONTENT "${MUTANT_TABLE}")
# ctest sees the tests of this configuration only if it is named, because their programs are not part of `all`.
foreach(SHARD RANGE 1 ${SHARDS})
    list(JOIN SHARD_BUGS_${SHARD} "," BUGS)
    add_test(NAME simulator-mutants-${SHARD} CONFIGURATIONS mutants
        COMMAND "${PROJECT_SOURCE_DIR}/tools/dev/campaign" --mutants --only ${BUGS} --build "${PROJECT_BINARY_DIR}")
    set_tests_properties(simulator-mutants-${SHARD} PROPERTIES TIMEOUT 14400 LABELS mutant RUN_SERIAL ON)
endforeach()

# The bugs that a unit test must find; some of them are also in the table above. The program TEST-mutant-NAME is the unit test with that bug, and
# must fail. The target `unit-mutants` builds all these programs.
#
# name | file | test | what the bug is
set(UNIT_MUTANTS
    "log_time_goes_back|governance/machine.c|test_machine_poll|log time may go back"
    "lost_log_keeps_vote|node/consensus/membership/lost_log.c|test_replica_lost|a node whose log is lost keeps its vote"
    "new_disk_votes_early|node/consensus/membership/lost_log.c|test_replica_lost|a new disk votes before its log is complete"
    "leader_trusts_own_clock|node/consensus/propose/clocks.c|test_clocks|a leader stamps entries with its own clock, however wrong"
    "entry_work_unbounded|node/consensus/propose/batch.c|test_replica_batch|the work in an entry is not limited"
    "anybody_edits_comment|governance/workflow/command/comment_apply.c|test_audit_random|anybody may edit a comment"
    "reply_on_other_subject|governance/workflow/command/comment_apply.c|test_audit_random|a reply may be on another subject"
    "finished_task_changed|governance/workflow/command/task_apply.c|test_audit_random|a finished task can be changed"
    "any_key_confirms|governance/recovery/recovery.c|test_machine_recovery|confirmations of different keys are added up"
    "recovery_without_wait|governance/membership/recovery_apply.c|test_machine_recovery|a recovery has no wait"
    "recalled_officers_count|governance/membership/recovery_apply.c|test_machine_recovery|officers count although they have lost the power"
    "older_key_removable|governance/recovery/recovery_keys.c|test_machine_recovery|a recovered key can remove the keys that would stop it"
    "registrar_admits|governance/open_link/open_link_apply.c|test_machine_open_links|the power `register` gives a stranger a vote"
    "office_joins_at_once|governance/membership/join_apply.c|test_machine_invitations|the inviter can join as the holder of an office"
    "inviter_confirms|governance/membership/join_apply.c|test_machine_invitations|the inviter may confirm the join"
    "anybody_reviews|governance/workflow/review/review.c|test_audit_workflow|anybody may review a proposal"
    "past_meeting_changed|governance/meeting/meeting_apply.c|test_audit_random|a meeting that is over can be changed"
    "sudden_meeting_counts|governance/workflow/workflow_meeting.c|test_machine_sittings|a step begins at a meeting without notice"
    "longer_meeting_keeps_notice|governance/meeting/meeting_notice.c|test_machine_sittings|a meeting that is stretched keeps its notice"
    "moved_meeting_keeps_notice|governance/meeting/meeting_notice.c|test_machine_sittings|a moved occurrence keeps its notice"
    "departed_member_present|governance/meeting/attendance.c|test_machine_sittings|a member who has left is present in a vote"
    "open_concern_ignored|governance/workflow/workflow_step.c|test_audit_workflow|a discussion ends while a concern is open"
    "discussion_too_short|governance/workflow/workflow_step.c|test_audit_workflow|a discussion ends before its least time is over"
    "unfinished_task_ignored|governance/workflow/workflow_step.c|test_audit_workflow|work ends while a task is unfinished"
    "work_never_ends|governance/workflow/workflow_step.c|test_audit_workflow|work does not end with its last task"
    "cap_one_too_high|governance/roster/cap.c|test_audit_offices_random|a group takes one holder more than its cap"
    "ineligible_added|governance/roster/holder.c|test_audit_offices_random|a group takes a member who may not hold its seats"
    "successor_kept_waiting|governance/group/seats.c|test_audit_offices_random|a successor does not get a seat that falls vacant"
    "election_ignores_cap|governance/workflow/election/election_seat.c|test_audit_offices_random|an election seats winners beyond the cap"
    "election_too_early|governance/group/election_plan.c|test_audit_offices_random|an election begins twice as long before the terms end"
    "quick_votes_make_inactive|governance/group/absence.c|test_audit_offices_random|missed votes need not span 30 days"
    "casting_vote_among_all|governance/run/slate.c|test_machine_slate|a casting vote has options that were not tied"
    "main_text_enacted|governance/run/slate.c|test_machine_slate|the main text is enacted although a rival has won"
    "option_conditions_dropped|governance/workflow/attached/slate_vote.c|test_machine_slate|an option escapes the conditions of its track"
    "rival_overlooked|governance/workflow/attached/slate_vote.c|test_machine_slate|a text with one rival counts as unopposed"
    "option_leaves_ballot|governance/workflow/attached/option.c|test_machine_slate|an option is withdrawn during its vote"
    "extra_option_allowed|governance/workflow/attached/option.c|test_machine_slate|a member adds more options than there are seats"
    "candidate_stands_twice|governance/workflow/attached/option.c|test_machine_slate|a candidate is nominated twice"
    "sponsor_counts_twice|governance/workflow/attached/option.c|test_machine_slate|a repeated approval counts as another sponsor"
    "earliest_options_stand|governance/run/attached_index.c|test_machine_slate|the earliest options fill the ballot, whatever their sponsors"
    "extra_attempt|governance/workflow/workflow_route.c|test_machine_routes|a step begins once more than its attempts allow"
    "objected_review_kept|governance/workflow/workflow_route.c|test_machine_routes|a revision skips a review that has objected"
    "failed_vote_goes_onward|governance/workflow/workflow_route.c|test_machine_routes|a failed vote takes the route of a passed one"
    "late_step_stays|governance/workflow/track_timer.c|test_audit_workflow|a late step does not end although its track says `next`"
    "failed_vote_advances|governance/workflow/workflow.c|test_audit_workflow|a proposal goes on after a vote that failed"
    "carried_options_ignored|governance/tally/contest_decide.c|test_machine_methods|carried votes for options are left out"
    "condition_ignores_group|governance/tally/meter.c|test_machine_conditions|a measure in a group counts the whole roll"
    "affiliation_counted_twice|governance/poll/poll_meter.c|test_machine_conditions|two voters with one affiliation count as two"
    "dropped_option_wins|governance/poll/poll_conditions.c|test_machine_conditions|an option wins although it fails a condition"
    "closed_at_lucky_moment|governance/poll/poll_conditions.c|test_machine_conditions|close_when ends a vote that the missing voters could still defeat"
    "surplus_not_moved|governance/tally/stv.c|test_machine_methods|surpluses are not moved"
    "carried_weight_of_delegate|governance/closing/closing_lines.c|test_machine_methods|a carried vote has the weight of the delegate"
    "returned_proposal_reviewed|governance/workflow/review/review.c|test_audit_workflow|a returned proposal can be reviewed"
    "allowed_objection_returns|governance/workflow/review/review.c|test_audit_workflow|an allowed objection returns the proposal"
    "extra_objection_allowed|governance/workflow/review/review.c|test_audit_workflow|one objection too many is allowed"
    "objections_ignored|governance/workflow/review/review.c|test_audit_workflow|approvals end a review despite its objections"
    "wrong_reviewers_asked|governance/workflow/review/review.c|test_audit_workflow|a review asks the reviewers of the next step"
    "review_condition_skipped|governance/workflow/review/review_rule.c|test_machine_review_conditions|a review ignores its last condition"
    "newcomer_reviews|governance/workflow/review/review.c|test_machine_review_conditions|a member who is not on a frozen roll can review"
    "silence_counts_at_once|governance/workflow/review/review.c|test_machine_review_conditions|lazy consensus does not wait"
    "silence_counts_in_outage|governance/workflow/review/review.c|test_machine_review_conditions|lazy consensus passes while the cluster is down"
    "empty_roll_consents|governance/workflow/review/reviewers.c|test_machine_review_conditions|lazy consensus passes without reviewers"
    "revision_keeps_silence|governance/workflow/workflow_start.c|test_machine_review_conditions|a revision does not restart lazy consensus"
    "quiet_time_skipped|governance/workflow/workflow_discussion.c|test_machine_review_conditions|a discussion ignores `quiet`"
    "outsiders_block|governance/workflow/step_counts.c|test_machine_review_conditions|a discussion ignores `concerns`"
    "light_author_submits|governance/workflow/placement.c|test_machine_review_conditions|a track ignores `min_weight`"
    "category_policy_ignored|governance/workflow/workflow_vote.c|test_audit_workflow|a track's poll ignores the policy of its category"
    "track_poll_without_category|governance/workflow/workflow_vote.c|test_audit_workflow|a track's poll has no category"
    "motions_wait_in_line|governance/run/attached_index.c|test_machine_attached|a motion waits for older amendments"
    "main_author_unlocked|governance/run/attached_index.c|test_machine_attached|an author revises although a motion has its second"
    "attached_forgets_recusal|governance/workflow/attached/attached_place.c|test_machine_attached|a recused member votes on an amendment"
    "amendment_drops_effects|governance/workflow/attached/attached_effect.c|test_machine_attached|an amended proposal loses its effects"
    "carried_amendment_returns|governance/workflow/attached/attached_effect.c|test_machine_attached|an amendment that has passed its vote returns to its author"
    "outdated_amendment_goes_on|governance/workflow/attached/attached_timer.c|test_machine_attached|an amendment to an earlier revision is voted on"
    "discussion_ignores_attached|governance/workflow/attached/attached_timer.c|test_machine_attached|a discussion ends before its amendment is decided"
    "attached_votes_overlap|governance/workflow/attached/attached_timer.c|test_machine_attached|two attached votes are open together"
    "amendment_restarts_debate|governance/workflow/workflow_start.c|test_machine_attached|an amendment puts off the deadline of the discussion"
)
add_custom_target(unit-mutants)
foreach(MUTANT IN LISTS UNIT_MUTANTS)
    string(REPLACE "|" ";" MUTANT "${MUTANT}")
    list(GET MUTANT 0 BUG)
    list(GET MUTANT 1 FILE)
    list(GET MUTANT 2 TEST)
    set(NAME ${TEST}-mutant-${BUG})
    set(SOURCE ${TEST_SOURCES})
    list(FILTER SOURCE INCLUDE REGEX "/${TEST}\\.c$")
    find_unit_program("${SOURCE}" PROGRAM)
    add_unit_executable(${NAME} ${PROGRAM} EXCLUDE_FROM_ALL "${SOURCE}" "${PROJECT_SOURCE_DIR}/src/${FILE}")
    target_compile_definitions(${NAME} PRIVATE CONCLAVE_MUTANT=${BUG})
    set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_link_libraries(${NAME} PRIVATE PkgConfig::RAFT PkgConfig::SODIUM)
    add_dependencies(unit-mutants ${NAME})
    add_test(NAME ${NAME} CONFIGURATIONS mutants COMMAND sh -c "test -x ${NAME} && ! ./${NAME} >${NAME}.log 2>&1")
    set_tests_properties(${NAME} PROPERTIES TIMEOUT 900 LABELS mutant PROCESSORS 2 ENVIRONMENT "${TEST_ENVIRONMENT}")
endforeach()

# Faults of a release and others, which the generator of histories must find (Generator.cmake). The test generator-mutant-NAME runs it with that bug until the first
# fault, and expects this text in the report.
#
# name | file | text | what the bug is | further options, if any
# A first seed only saves time: if a change of the generator moves the fault, the search goes on from there.
set(GENERATOR_MUTANTS
    "endless_meeting_stored|governance/meeting/meeting.c|failed: corrupt|a meeting without an end is stored, and cannot be read|--seed=34"
    "audit_accepts_max_weight|proof/audit/people.c|conclave verify|the auditor takes the weight 2^64-1 for a weight|--seed=21"
    "audit_accepts_max_number|proof/audit/poll.c|conclave verify|the auditor takes 2^64-1 for a number of winners or a closing time|--seed=333"
    "audit_ends_endless_meeting|proof/audit/meeting_series.c|was over|for the auditor a meeting without an end is over|--seed=97"
    "audit_allows_late_category|proof/audit/rights.c|but its author was allowed|the auditor objects to the refusal of a late change of category|--seed=57"
    "straw_without_constitution|governance/poll/straw.c|an upgrade changes|every poll is a straw poll from version 5 on|--seed=3"
    "amendment_needs_voters|governance/workflow/placement.c|cannot enact an amendment|nobody can submit an amendment if its voters cannot vote|--bound|--seed=115"
    "absent_vote_forgotten|governance/workflow/workflow.c|is on no to-do list|an amendment that lacked voters is on no to-do list|--bound"
)
foreach(MUTANT IN LISTS GENERATOR_MUTANTS)
    string(REPLACE "|" ";" MUTANT "${MUTANT}")
    list(GET MUTANT 0 BUG)
    list(GET MUTANT 1 FILE)
    list(GET MUTANT 2 TEXT)
    list(REMOVE_AT MUTANT 0 1 2 3)
    set(NAME conclave-generate-mutant-${BUG})
    add_executable(${NAME} "${PROJECT_SOURCE_DIR}/src/${FILE}")
    target_compile_definitions(${NAME} PRIVATE CONCLAVE_MUTANT=${BUG})
    set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_link_libraries(${NAME} PRIVATE conclave_generator)
    add_test(NAME generator-mutant-${BUG} COMMAND ${NAME} --seeds 500 ${MUTANT})
    set_tests_properties(generator-mutant-${BUG} PROPERTIES
        TIMEOUT 900 LABELS process PASS_REGULAR_EXPRESSION "${TEXT}" ENVIRONMENT "${TEST_ENVIRONMENT};TMPDIR=${PROJECT_BINARY_DIR}")
endforeach()
