# One program conclave-sim-mutant-N for each seeded bug: the simulator with the file that has MUTANT(N) compiled anew, with
# CONCLAVE_MUTANT=N. The linker takes that object before it looks into the libraries. Never installed and not part of `all`: build the
# target `mutants`, or run `tools/dev/campaign --mutants`.
#
# number | file, or two with + | what the bug is
set(MUTANTS
    "1|node/consensus/raft/writer.c|acknowledges a write before it is synced"
    "2|node/consensus/apply.c|applies and answers before a majority has the entry"
    "3|node/consensus/raft/driver.c|does not save term and vote"
    "4|node/consensus/raft/driver.c|saves the term without the vote"
    "5|node/consensus/raft/driver.c|M7 off: the commit index may go back"
    "6|node/consensus/raft/inbound.c|M4 off: accepts outdated rejections"
    "7|node/consensus/raft/outbound.c|M2 off: refused pre-votes echo the term"
    "8|node/consensus/raft/inbound.c|M1 off: a configuration may come second in a message"
    "9|node/consensus/membership/membership.c|M3 off: a configuration change does not wait for the voter of the last one"
    "10|governance/command.c|no table of replies: a copy has its effect again"
    "11|governance/command.c|a nonce used again gets the first command's reply"
    "12|governance/command.c|expired commands have their effect"
    "13|governance/command.c|who is suspended is dropped from the roll"
    "14|node/consensus/read/read.c|reads without asking a majority"
    "15|node/consensus/read/read.c|confirms a leader of another term"
    "16|node/consensus/read/read.c|reads before the index is applied"
    "17|node/consensus/read/read.c|a new leader reads before it knows what is committed"
    "18|node/consensus/state.c|applies the last entry again after a restart"
    "19|governance/poll/ballot_apply.c|a revote is counted beside the first ballot"
    "20|governance/poll/ballot_apply.c|the deadline is held against the client's clock"
    "21|governance/poll/ballot_apply.c|the last instant of a poll is too late"
    "22|governance/poll/ballot_apply.c|final ballots may be replaced"
    "23|governance/tally/tally.c|vetoes are always a share of the roll"
    "24|governance/tally/tally.c|a tie passes"
    "25|governance/tally/tally.c|abstentions do not count for the quorum"
    "26|governance/tally/tally_settled.c|closes early while the rest could still refuse"
    "27|node/log/log_record.c|checksums of entries are not looked at"
    "28|node/consensus/propose/forward.c|reports 'not in the log' for a command that may be in it"
    "29|node/consensus/raft/writer.c|acknowledges entries that were overwritten meanwhile"
    "30|governance/poll/roll_draft.c|who is suspended gets on the roll"
    "31|governance/poll/ballot_check.c|a veto needs no justification"
    "32|governance/machine.c|log time may go back"
    "33|node/consensus/propose/batch.c|M8 off: entries wait for a majority without bound"
    "34|node/rpc/author.c|signatures are not looked at"
    "35|common/net/peers_in.c|nodes of other clusters are let in"
    "36|common/net/peers_in.c|a node is let in with any disk"
    "37|node/consensus/replica.c|a write that failed counts as written"
    "38|node/consensus/raft/driver.c|votes though the vote could not be saved"
    "39|common/net/peers_in.c|a node that called another one is let in"
    "40|node/consensus/membership/membership.c|a cluster of two voters may lose one"
    "41|node/consensus/propose/forward.c|an attempt that was answered busy may be accepted later"
    "42|node/consensus/read/read.c|accepts the answer to an earlier request"
    "43|governance/state/replies.c|replies are forgotten before their commands expire"
    "44|common/net/peers.c|any node's certificate stands for every node"
    "45|node/consensus/checkpoint/checkpoint.c|a signature is sent before it is durable"
    "46|node/consensus/checkpoint/checkpoint.c|a checkpoint is final with one cosignature too few"
    "47|node/consensus/checkpoint/checkpoint_kept.c|the saved size is not the signed one"
    "48|node/consensus/apply.c|closings have no leaf"
    "49|node/consensus/apply.c|the leaf of a copy is that of a command"
    "50|node/consensus/checkpoint/checkpoint.c|a node that missed the final checkpoint does not get it again"
    "51|node/consensus/checkpoint/checkpoint_signers.c|no checkpoints while the leader has no key"
    "52|node/consensus/start.c|a single voter leads again in the same term after a restart"
    "53|node/consensus/raft/inbound.c|a standby refuses a vote that a voter may need"
    "54|node/consensus/raft/driver.c+node/consensus/replica.c|M6 off: no time between timeouts"
    "55|node/consensus/raft/inbound.c|M5 off: a snapshot is given to the core"
    "56|node/consensus/catchup/catchup_source.c|a chunk has entries that are not committed"
    "58|node/consensus/membership/replacement.c|contact with a node does not reset its time of silence"
    "61|node/consensus/membership/lost_log.c|a node whose log is lost keeps its vote"
    "62|node/consensus/membership/lost_log.c|a new disk votes before its log is complete"
    "68|governance/command.c|a kind of later rules is known before them"
    "69|node/consensus/propose/batch.c|an upgrade is in a batch format that older programs can read"
    "70|node/consensus/membership/membership.c|a leader changes the configuration before an entry of its term is committed"
    "71|node/consensus/raft/inbound.c|a follower goes back to a configuration before the last committed one"
    "75|node/consensus/propose/clocks.c|a leader stamps entries with its own clock, however wrong"
    "77|governance/state/timer.c|a timer runs again with the next one"
    "80|governance/discussion/comment_apply.c|anybody may edit a comment"
    "81|governance/discussion/comment_apply.c|a reply may be on another subject"
    "82|governance/command.c|who is suspended may do what authors may"
    "83|governance/task/task_apply.c|a finished task can be changed"
    "84|governance/track/review.c|anybody may review a proposal"
    "95|governance/meeting/meeting_apply.c|a meeting that is over can be changed"
    "101|governance/track/workflow_step.c|a discussion ends while a concern is open"
    "104|governance/track/workflow_step.c|work does not end with its last task"
    "106|governance/track/workflow.c|a proposal goes on after a vote that failed"
    "107|governance/track/workflow_step.c|the poll of a track's vote closes too late"
    "108|governance/member/member_signature.c|commands that are signed with a removed key have their effect"
    "120|governance/tally/contest.c|a revote on options is added to the first ballot"
    "121|governance/tally/contest_decide.c|carried votes for options are left out"
    "122|governance/tally/contest_settled.c|a question closes early while the rest could still turn the lead"
    "123|governance/tally/stv.c|surpluses are not moved"
    "124|governance/tally/contest_decide.c|the listed order resolves a tie although the policy does not say so"
    "125|governance/poll/closing_lines.c|a carried vote has the weight of the delegate"
    "126|governance/tally/contest_decide.c|an option wins although most prefer none of these"
    "140|governance/member/member_signature.c|the state machine takes a forged signature for valid"
    "141|node/consensus/signature/forwarded.c|the leader proposes forwarded commands unchecked"
    "142|node/consensus/signature/blame.c|the checkpoint of a leader that accepted a forgery quarantines the others"
    "225|governance/track/workflow_step.c|the poll of a track's vote ignores the policy of the category"
    "226|governance/track/workflow_step.c|the poll of a track's vote has no category"
    "240|governance/poll/closing_lines.c|only delegations for all polls count"
    "241|governance/poll/closing_lines.c|a delegation expires between the deadline and the closing"
    "242|governance/tally/carry.c|a chain of delegates has one step at most"
    "243|governance/poll/closing_lines.c|a delegate whose keys are revoked carries votes"
    "244|governance/tally/tally.c|carried votes always count for the quorum"
    "245|governance/delegation/delegation_apply.c|a delegation can be changed after the deadline of a poll"
    "246|governance/poll/decision.c|the proposals of all options get the outcome of the winner"
    "247|governance/poll/decision.c|a failed question does not reject the proposals of its options"
    "248|governance/poll/poll_subjects.c|a proposal that was rejected as an option cannot be voted on again"
    "249|governance/poll/decision.c|a vote on options does not concern the proposals that they replace"
    "250|governance/poll/poll_request.c|all members vote in the poll of a track that names classes"
    "251|governance/poll/poll_request.c|carried votes never count for the quorum of a track's vote"
    "252|governance/track/workflow.c|a chair's poll that passes does not move a proposal on its track"
)

add_custom_target(mutants)
set(MUTANT_TABLE "")
foreach(MUTANT IN LISTS MUTANTS)
    string(REPLACE "|" ";" MUTANT "${MUTANT}")
    list(GET MUTANT 0 NUMBER)
    list(GET MUTANT 1 FILE)
    list(GET MUTANT 2 WHAT)
    set(NAME conclave-sim-mutant-${NUMBER})
    string(REPLACE "+" ";" SOURCES "${FILE}")
    list(TRANSFORM SOURCES PREPEND "${PROJECT_SOURCE_DIR}/src/")
    foreach(SOURCE IN LISTS SOURCES) # a bug that is nowhere would be looked for in vain
        file(STRINGS "${SOURCE}" PLACES REGEX "MUTANT\\(${NUMBER}\\)")
        if(PLACES STREQUAL "")
            message(FATAL_ERROR "cmake/Mutants.cmake: ${SOURCE} has no MUTANT(${NUMBER})")
        endif()
    endforeach()
    add_executable(${NAME} EXCLUDE_FROM_ALL "${PROJECT_SOURCE_DIR}/tools/dev/conclave-sim/main.c" ${SOURCES})
    target_compile_definitions(${NAME} PRIVATE CONCLAVE_MUTANT=${NUMBER})
    # Analyzers read what is shipped: in a mutant, code that cannot be reached is the point.
    set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_link_libraries(${NAME} PRIVATE conclave_sim PkgConfig::RAFT PkgConfig::SODIUM)
    add_dependencies(mutants ${NAME})
    string(APPEND MUTANT_TABLE "${NUMBER}\t${FILE}\t${WHAT}\n")
endforeach()
file(GENERATE OUTPUT "${PROJECT_BINARY_DIR}/mutants.tsv" CONTENT "${MUTANT_TABLE}")

# The bugs that a unit test must find; some of them are also in the table above. The program TEST-mutant-N is the unit test with bug N, and
# must fail. The target `unit-mutants` builds and runs all these programs.
#
# number | file | test | what the bug is
set(UNIT_MUTANTS
    "61|node/consensus/membership/lost_log.c|test_replica_lost|a node whose log is lost keeps its vote"
    "62|node/consensus/membership/lost_log.c|test_replica_lost|a new disk votes before its log is complete"
    "75|node/consensus/propose/clocks.c|test_clocks|a leader stamps entries with its own clock, however wrong"
    "76|node/consensus/propose/batch.c|test_replica_batch|the work in an entry is not limited"
    "80|governance/discussion/comment_apply.c|test_audit_random|anybody may edit a comment"
    "81|governance/discussion/comment_apply.c|test_audit_random|a reply may be on another subject"
    "83|governance/task/task_apply.c|test_audit_random|a finished task can be changed"
    "84|governance/track/review.c|test_audit_workflow|anybody may review a proposal"
    "95|governance/meeting/meeting_apply.c|test_audit_random|a meeting that is over can be changed"
    "101|governance/track/workflow_step.c|test_audit_workflow|a discussion ends while a concern is open"
    "102|governance/track/workflow_step.c|test_audit_workflow|a discussion ends before its least time is over"
    "103|governance/track/workflow_step.c|test_audit_workflow|work ends while a task is unfinished"
    "104|governance/track/workflow_step.c|test_audit_workflow|work does not end with its last task"
    "105|governance/track/track_timer.c|test_audit_workflow|a late step does not end although its track says `next`"
    "106|governance/track/workflow.c|test_audit_workflow|a proposal goes on after a vote that failed"
    "121|governance/tally/contest_decide.c|test_machine_methods|carried votes for options are left out"
    "123|governance/tally/stv.c|test_machine_methods|surpluses are not moved"
    "125|governance/poll/closing_lines.c|test_machine_methods|a carried vote has the weight of the delegate"
    "220|governance/track/review.c|test_audit_workflow|a returned proposal can be reviewed"
    "221|governance/track/review.c|test_audit_workflow|an allowed objection returns the proposal"
    "222|governance/track/review.c|test_audit_workflow|one objection too many is allowed"
    "223|governance/track/review.c|test_audit_workflow|approvals end a review despite its objections"
    "224|governance/track/workflow_step.c|test_audit_workflow|a review asks the reviewers of the next step"
    "225|governance/track/workflow_step.c|test_audit_workflow|a track's poll ignores the policy of its category"
    "226|governance/track/workflow_step.c|test_audit_workflow|a track's poll has no category"
)
add_custom_target(unit-mutants)
foreach(MUTANT IN LISTS UNIT_MUTANTS)
    string(REPLACE "|" ";" MUTANT "${MUTANT}")
    list(GET MUTANT 0 NUMBER)
    list(GET MUTANT 1 FILE)
    list(GET MUTANT 2 TEST)
    set(NAME ${TEST}-mutant-${NUMBER})
    file(GLOB_RECURSE SOURCE "${PROJECT_SOURCE_DIR}/tests/unit/${TEST}.c")
    find_unit_program("${SOURCE}" PROGRAM)
    add_unit_executable(${NAME} ${PROGRAM} EXCLUDE_FROM_ALL "${SOURCE}" "${PROJECT_SOURCE_DIR}/src/${FILE}")
    target_compile_definitions(${NAME} PRIVATE CONCLAVE_MUTANT=${NUMBER})
    set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_link_libraries(${NAME} PRIVATE PkgConfig::RAFT PkgConfig::SODIUM)
    add_dependencies(unit-mutants ${NAME})
    add_custom_command(TARGET unit-mutants POST_BUILD VERBATIM
        COMMAND sh -c "if ./${NAME} >${NAME}.log 2>&1; then echo '${TEST} does not find bug ${NUMBER}' >&2; exit 1; fi")
endforeach()

# Faults of a release, which the generator of histories must find (Generator.cmake). The test generator-mutant-N runs it with bug N until the first
# fault, and expects this text in the report.
#
# number | file | text | what the bug is
set(GENERATOR_MUTANTS
    "200|governance/meeting/meeting.c|failed: corrupt|a meeting without an end is stored, and cannot be read"
    "201|proof/audit/people.c|conclave verify|the auditor takes the weight 2^64-1 for a weight"
    "202|proof/audit/poll.c|conclave verify|the auditor takes 2^64-1 for a number of winners or a closing time"
    "203|proof/audit/meeting_series.c|the meeting was over|for the auditor a meeting without an end is over"
    "204|proof/audit/rights.c|but its author was allowed|the auditor objects to the refusal of a late change of category"
)
foreach(MUTANT IN LISTS GENERATOR_MUTANTS)
    string(REPLACE "|" ";" MUTANT "${MUTANT}")
    list(GET MUTANT 0 NUMBER)
    list(GET MUTANT 1 FILE)
    list(GET MUTANT 2 TEXT)
    set(NAME conclave-generate-mutant-${NUMBER})
    add_executable(${NAME} "${PROJECT_SOURCE_DIR}/src/${FILE}")
    target_compile_definitions(${NAME} PRIVATE CONCLAVE_MUTANT=${NUMBER})
    set_target_properties(${NAME} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    target_link_libraries(${NAME} PRIVATE conclave_generator)
    add_test(NAME generator-mutant-${NUMBER} COMMAND ${NAME} --seeds 500)
    set_tests_properties(generator-mutant-${NUMBER} PROPERTIES
        TIMEOUT 900 LABELS process PASS_REGULAR_EXPRESSION "${TEXT}" ENVIRONMENT "${TEST_ENVIRONMENT};TMPDIR=${PROJECT_BINARY_DIR}")
endforeach()
