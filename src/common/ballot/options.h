/* Checks a ballot's answer, vetoes and reviews for a question with options. */
#ifndef BALLOT_OPTIONS_H
#define BALLOT_OPTIONS_H

#include "common/ballot/form.h"

/* A question with options and the answer to it. */
struct options_check {
    struct codec_error *error;
    const struct form_question *question;
    struct form_answer *answer; /* its fields for options are zeros at first */
};

/* Reads the key `a`: a list of options, or a map with the score of each option. Refuses it with
 * BAD_ANSWER. */
enum conclave_code options_read_answer(const struct options_check *check,
                                       const msgpack_object *value) MUST_USE;

/* Read the options against which the voter has a veto, and the reviews of an expert. */
enum conclave_code options_read_vetoes(const struct options_check *check,
                                       const msgpack_object *value) MUST_USE;
enum conclave_code options_read_reviews(const struct options_check *check,
                                        const msgpack_object *value) MUST_USE;

#endif
