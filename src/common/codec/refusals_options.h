/* Refusals about questions with several options, delegations, and votes of models. See refusals.h.
 */
#ifndef CODEC_REFUSALS_OPTIONS_H
#define CODEC_REFUSALS_OPTIONS_H

#define REFUSALS_OF_OPTIONS(X)                                                                     \
    X(POLICY_FIELD_METHOD, "policy_field_method", BAD_VALUE, WITH_FIELD | WITH_VALUE,              \
      "policy: {field} does not belong to the method {value}")                                     \
    X(POLICY_UNRANKED_MISSING, "policy_unranked_missing", BAD_VALUE, WITH_NOTHING,                 \
      "policy: ranked needs unranked: \"last\" if an option without a rank loses to every "        \
      "ranked one, \"skip\" if the voter has no opinion on it")                                    \
    X(POLICY_STV_TIE, "policy_stv_tie", BAD_VALUE, WITH_NOTHING,                                   \
      "policy: stv needs tie \"listed\": in a tie that no earlier stage resolves, the option "     \
      "that is listed first stays")                                                                \
    X(POLICY_RANKED_PASS, "policy_ranked_pass", BAD_VALUE, WITH_NOTHING,                           \
      "policy: with the method ranked, pass must be at least 1/2; otherwise an option could win "  \
      "although most voters prefer \"none\"")                                                      \
    X(OPTIONS_MISSING, "options_missing", BAD_VALUE, WITH_QUESTION | WITH_VALUE,                   \
      "question \"{question}\" needs options, because of its method {value} or because it has "    \
      "winners, none or order")                                                                    \
    X(OPTIONS_YESNO, "options_yesno", BAD_VALUE, WITH_QUESTION | WITH_POLICY,                      \
      "question \"{question}\": policy \"{policy}\" decides by yes and no: for options choose "    \
      "one with the method approval, score, ranked or stv")                                        \
    X(OPTIONS_AND_PROPOSAL, "options_and_proposal", BAD_VALUE, WITH_QUESTION,                      \
      "question \"{question}\" has options and a proposal: name the proposals in the options")     \
    X(OPTIONS_COUNT, "options_count", BAD_VALUE,                                                   \
      WITH_QUESTION | WITH_GOT | WITH_LEAST | WITH_LIMIT,                                          \
      "question \"{question}\" needs {least} to {limit} options, and has {got}")                   \
    X(POLL_OPTIONS_FULL, "poll_options_full", LIMIT_REACHED, WITH_LIMIT,                           \
      "the questions have more than {limit} options together")                                     \
    X(OPTION_RESERVED, "option_reserved", BAD_VALUE, WITH_VALUE | WITH_QUESTION,                   \
      "question \"{question}\": no option can have the id \"{value}\", because it is an answer")   \
    X(OPTION_ID_TWICE, "option_id_twice", DUPLICATE_ID, WITH_VALUE | WITH_QUESTION,                \
      "question \"{question}\": two options have the id \"{value}\"")                              \
    X(OPTION_UNTITLED, "option_untitled", BAD_VALUE, WITH_VALUE | WITH_QUESTION,                   \
      "question \"{question}\": option \"{value}\" has neither a title nor a proposal")            \
    X(OPTIONS_IMPORTED, "options_imported", BAD_VALUE, WITH_QUESTION,                              \
      "question \"{question}\": options of an imported poll cannot have proposals")                \
    X(OPTIONS_SUPERSEDE, "options_supersede", BAD_VALUE, WITH_QUESTION,                            \
      "question \"{question}\" cannot supersede a decision, because its options are proposals: "   \
      "let the proposals replace earlier ones")                                                    \
    X(OPTIONS_TRIGGER, "options_trigger", BAD_VALUE, WITH_QUESTION | WITH_POLICY,                  \
      "question \"{question}\": in policy \"{policy}\" a score is a veto, which cannot work with " \
      "several options: use the trigger explicit")                                                 \
    X(PROPOSALS_TOO_MANY, "proposals_too_many", LIMIT_REACHED, WITH_GOT | WITH_LIMIT,              \
      "the poll asks about {got} proposals, at most {limit} are allowed")                          \
    X(WINNERS_COUNT, "winners_count", BAD_VALUE, WITH_QUESTION | WITH_GOT | WITH_LIMIT,            \
      "question \"{question}\" cannot have {got} winners, at most {limit}")                        \
    X(WINNERS_GATES, "winners_gates", BAD_VALUE, WITH_QUESTION | WITH_POLICY,                      \
      "question \"{question}\" has several winners, so its policy \"{policy}\" cannot have "       \
      "vetoes or expert reviews")                                                                  \
    X(NONE_METHOD, "none_method", BAD_VALUE, WITH_QUESTION | WITH_POLICY,                          \
      "question \"{question}\": under policy \"{policy}\" nobody can answer with none of the "     \
      "options, so it has no title")                                                               \
    X(ORDER_UNKNOWN, "order_unknown", BAD_VALUE, WITH_VALUE | WITH_QUESTION,                       \
      "question \"{question}\": order \"{value}\" is neither shuffled nor fixed")                  \
    X(ROLL_TOO_LARGE, "roll_too_large", LIMIT_REACHED, WITH_GOT | WITH_LIMIT,                      \
      "{got} members may vote: with delegations or stv, at most {limit} are allowed here")         \
    X(ROLL_TOO_HEAVY, "roll_too_heavy", LIMIT_REACHED, WITH_GOT | WITH_LIMIT,                      \
      "the voters have a weight of {got} together: stv allows at most {limit}")                    \
    X(SUPERSEDES_OPTIONS, "supersedes_options", BAD_VALUE, WITH_DECISION,                          \
      "decision \"{decision}\" chose among proposals: submit one that replaces the winner")        \
    X(DELEGATION_SCOPES, "delegation_scopes", BAD_VALUE, WITH_NOTHING,                             \
      "a delegation is for one poll or one category, not for both")                                \
    X(DELEGATION_PAST, "delegation_past", BAD_VALUE, WITH_TIME | WITH_NOW,                         \
      "until {time} is not after log time, which is {now}")                                        \
    X(DELEGATION_LATE, "delegation_late", POLL_CLOSED, WITH_POLL,                                  \
      "poll \"{poll}\" has ended, but its votes are not counted yet: try again after that")        \
    X(DELEGATION_MISSING, "delegation_missing", NOT_FOUND, WITH_MEMBER,                            \
      "\"{member}\" has no such delegation")                                                       \
    X(DELEGATIONS_FULL, "delegations_full", LIMIT_REACHED, WITH_LIMIT,                             \
      "you have {limit} delegations, the most there may be: end one first")                        \
    X(DELEGATE_SELF, "delegate_self", BAD_VALUE, WITH_MEMBER,                                      \
      "\"{member}\" cannot be their own delegate: their own ballot always counts")                 \
    X(DELEGATE_NOT_ACTIVE, "delegate_not_active", BAD_VALUE, WITH_MEMBER | WITH_STATE,             \
      "\"{member}\" is {state}, and a delegate must be active")                                    \
    X(DELEGATION_IMPORTED, "delegation_imported", BAD_VALUE, WITH_NOTHING,                         \
      "delegations do not count in an imported poll")                                              \
    X(STEP_POLICY_OPTIONS, "step_policy_options", BAD_VALUE, WITH_POLICY | WITH_STEP,              \
      "step \"{step}\" is a vote on one proposal, and policy \"{policy}\" chooses among several "  \
      "options: use one with the method yesno or score")                                           \
    X(DELEGATION_STEPS, "delegation_steps", BAD_VALUE, WITH_GOT | WITH_LIMIT,                      \
      "delegation.steps {got} is not possible, 1 to {limit} are")                                  \
    X(ANSWER_NOT_OPTIONS, "answer_not_options", BAD_ANSWER, WITH_QUESTION,                         \
      "the answer to question \"{question}\" is neither a list of its options nor \"abstain\"")    \
    X(ANSWER_NOT_SCORES, "answer_not_scores", BAD_ANSWER, WITH_QUESTION,                           \
      "the answer to question \"{question}\" is neither a score for each option nor \"abstain\"")  \
    X(OPTION_UNKNOWN, "option_unknown", BAD_ANSWER, WITH_VALUE | WITH_QUESTION,                    \
      "question \"{question}\" has no option \"{value}\"")                                         \
    X(OPTION_TWICE, "option_twice", BAD_ANSWER, WITH_VALUE | WITH_QUESTION,                        \
      "question \"{question}\": the ballot names option \"{value}\" twice")                        \
    X(OPTIONS_OVER_MOST, "options_over_most", BAD_ANSWER, WITH_GOT | WITH_LIMIT | WITH_QUESTION,   \
      "question \"{question}\": {got} options are approved, at most {limit} are allowed")          \
    X(OPTION_SCORE, "option_score", BAD_ANSWER,                                                    \
      WITH_VALUE | WITH_LEAST | WITH_LIMIT | WITH_QUESTION,                                        \
      "question \"{question}\": the score of option \"{value}\" is no integer in "                 \
      "{least}..{limit}")                                                                          \
    X(OPTION_UNSCORED, "option_unscored", BAD_ANSWER, WITH_VALUE | WITH_QUESTION,                  \
      "question \"{question}\": option \"{value}\" has no score: score all options")               \
    X(RANKING_EMPTY, "ranking_empty", BAD_ANSWER, WITH_QUESTION,                                   \
      "question \"{question}\": no option is ranked: rank one, or abstain")                        \
    X(RANKING_SHORT, "ranking_short", BAD_ANSWER, WITH_QUESTION,                                   \
      "question \"{question}\": rank at least two options, because a single one is compared with " \
      "nothing")                                                                                   \
    X(RANKS_EQUAL, "ranks_equal", BAD_ANSWER, WITH_QUESTION,                                       \
      "question \"{question}\": two options cannot have the same rank here")                       \
    X(VETO_NOT_OPTIONS, "veto_not_options", BAD_ANSWER, WITH_QUESTION,                             \
      "question \"{question}\": a veto is a list of the options that it is against")               \
    X(VETO_OF_OPTION, "veto_of_option", VETO_NOT_ALLOWED, WITH_VALUE | WITH_QUESTION,              \
      "question \"{question}\": a veto against \"{value}\" does not fit this answer")              \
    X(VETO_WITHOUT_ANSWER, "veto_without_answer", BAD_ANSWER, WITH_QUESTION,                       \
      "question \"{question}\": a veto needs an answer")                                           \
    X(REVIEW_NOT_OPTIONS, "review_not_options", BAD_ANSWER, WITH_QUESTION,                         \
      "question \"{question}\": a review says approve or object for single options")               \
    X(BY_MISSING, "by_missing", BY_MISSING, WITH_QUESTION | WITH_MEMBER,                           \
      "question \"{question}\": a ballot of a model must say in \"by\" which model cast it, and "  \
      "\"{member}\" is a model")                                                                   \
    X(BY_MODEL_UNKNOWN, "by_model_unknown", WRONG_MODEL, WITH_MEMBER,                              \
      "the record of \"{member}\" names no model: a chair can add it")                             \
    X(BY_MODEL, "by_model", WRONG_MODEL, WITH_MEMBER | WITH_VALUE | WITH_OTHER,                    \
      "by.model is \"{value}\", but \"{member}\" is \"{other}\"")                                  \
    X(BY_HASH_SIZE, "by_hash_size", BAD_VALUE, WITH_FIELD | WITH_GOT,                              \
      "by.{field} has {got} bytes, not 32")                                                        \
    X(BY_QUESTION, "by_question", WRONG_QUESTION, WITH_POLL,                                       \
      "by.question is not what poll \"{poll}\" asks: read the poll again, and vote on what it "    \
      "says now")

#endif
