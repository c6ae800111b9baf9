/* What a voter chooses in a secret poll, as the cells and ranks that are encrypted (terms.h). */
#ifndef HIDDEN_SECRET_CHOICES_H
#define HIDDEN_SECRET_CHOICES_H

#include "common/codec/reader.h"
#include "common/hidden/terms.h"

struct secret_choices {
    uint8_t cells[LIMIT_SECRET_CELLS];  /* 0 or 1, question after question */
    uint8_t ranks[LIMIT_SECRET_RANKED]; /* from 1; 0: not ranked. All zeros abstain. */
};

/* Converts the `answers` of an ordinary ballot.cast, [{q, a}], by the rules of an ordinary poll.
 * Every question needs an answer, and `why`, `veto` and `review` are refused. On failure, sets
 * `error->refusal` and wipes `choices`. Otherwise the caller wipes them. */
enum conclave_code secret_choices_read(struct secret_choices *choices, const struct terms *terms,
                                       const msgpack_object *answers, struct codec_error *error)
    MUST_USE;

/* No proof covers the contents of a ranking, so a decrypted one can be illegal. */
enum secret_ranking_kind {
    SECRET_RANKING_LEGAL,
    SECRET_RANKING_ABSTAINS,
    /* A wrong size, a gap in the ranks, equal ranks with stv, or fewer options than `min`. It
     * counts as an abstention. */
    SECRET_RANKING_ILLEGAL
};
enum secret_ranking_kind secret_ranking_kind(const struct terms_question *question,
                                             struct slice ranks);

#endif
