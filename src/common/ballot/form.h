/* Checks a ballot against the rules of its poll, without any I/O.
 *
 * The state machine decides with this code. Clients run it too before they encrypt a ballot,
 * because an invalid ballot in a sealed or secret poll is found only after the close, when the
 * voter can no longer correct it.
 *
 * Released state machine versions depend on these checks and their order, so neither may change.
 * A failed check returns the refusal's code, and sets `error->refusal`. */
#ifndef BALLOT_FORM_H
#define BALLOT_FORM_H

#include <conclave/limits.h>

#include "common/codec/reader.h"

#define FORM_PLACES     (LIMIT_OPTIONS + 1u) /* all options, plus one for `none` */
#define FORM_HASH_BYTES 32u

/* These enums have the values of those in governance/tally/tally.h and governance/policy/policy.h.
 */
enum form_method {
    FORM_YESNO = 1,
    FORM_SCORE,
    FORM_APPROVAL,
    FORM_RANKED,
    FORM_STV
};

enum form_rationale {
    FORM_RATIONALE_NONE = 1,
    FORM_RATIONALE_OPTIONAL,
    FORM_RATIONALE_REQUIRED
};

enum form_choice {
    FORM_NO_CHOICE,
    FORM_ABSTAIN,
    FORM_NO,
    FORM_YES,
    FORM_SCORED,
    FORM_CHOSEN /* an answer about options */
};

enum form_review {
    FORM_NO_REVIEW,
    FORM_APPROVE,
    FORM_OBJECT,
    FORM_REVIEW_OPTIONS /* reviews of single options */
};

/* What one voter may answer to one question. */
struct form_question {
    struct slice id;
    enum form_method method;
    uint32_t option_count;
    const struct slice *options; /* their ids, in the listed order */
    uint32_t score_min, score_max;
    uint32_t most;       /* most options to approve; 0: no limit */
    bool has_none;       /* `none` can be ranked */
    bool skips_unranked; /* unranked options are not compared, so a ranking needs two options */
    bool has_veto;
    bool is_veto_explicit; /* otherwise a score of at most `veto_score` is a veto */
    uint32_t veto_score;
    struct slice veto_class;
    uint32_t justification_min; /* in bytes, like the sizes of the rationale */
    bool has_experts;
    enum form_rationale rationale;
    uint32_t rationale_min, rationale_max;
    uint32_t section_count;
    const struct slice *sections;
    bool is_elector, in_veto_class, is_expert; /* the voter's rights */
};

/* A valid answer. The sets of options have a bit for each option. */
struct form_answer {
    enum form_choice choice;
    uint32_t score;
    bool veto;
    enum form_review review;
    uint16_t values[FORM_PLACES]; /* for each option: its rank, its score, or 1 if approved */
    uint32_t vetoes, approvals, objections;
};

struct form {
    struct slice poll;
    bool has_options; /* some question of the poll has options */
    /* Returns the question with this id and sets `place` to its index, which is less than
     * LIMIT_QUESTIONS. Returns NULL if there is none. `nth` is the position of the answer in the
     * ballot. The question must stay valid until the next call. */
    const struct form_question *(*find)(void *context, struct slice id, uint32_t nth,
                                        uint32_t *place);
    /* Receives each valid answer. */
    void (*take)(void *context, uint32_t place, const struct form_answer *answer);
    void *context;
};

/* Checks the array `answers` of a ballot. */
enum conclave_code form_check_answers(const struct form *form, const msgpack_object *answers,
                                      struct codec_error *error) MUST_USE;

/* The facts with which the field `by` of a ballot must agree. */
struct form_by {
    struct slice poll;
    struct slice asked; /* the hash of the poll's questions; empty: it has none */
    struct slice member;
    struct slice model; /* in the member's record; empty: none */
};

/* Checks the map `by`, which says which model has voted. */
enum conclave_code form_check_by(const struct form_by *facts, const msgpack_object *by,
                                 struct codec_error *error) MUST_USE;

/* Sets the refusal without a sentence, which the state machine does not need, and returns its code.
 */
#define form_refuse(error_, reason_, ...) \
    form_refuse_with(error_, reason_, &(const struct refusal_details){__VA_ARGS__})
enum conclave_code form_refuse_with(struct codec_error *error, enum refusal_reason reason,
                                    const struct refusal_details *details) MUST_USE;

/* Refuses a text of a wrong size, or with a control character. */
enum conclave_code form_check_text(struct codec_error *error, const char *field, struct slice text,
                                   size_t size_min, size_t size_max) MUST_USE;

#endif
