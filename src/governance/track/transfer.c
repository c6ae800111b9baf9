/* Updates the journey of a proposal that gets another author. */
#include "governance/track/authors.h"
#include "governance/track/review.h"
#include "governance/track/step_counts.h"
#include "governance/track/travel.h"
#include "governance/track/travel_step.h"

enum conclave_code travel_check_transfer(struct machine_context *context,
                                         const struct proposal *proposal)
{
    struct journey journey;
    enum conclave_code code = journey_load(context->transaction, proposal->number, NULL, &journey);
    if (code == CONCLAVE_OK && journey.admits != 0) {
        return refuse(context, REFUSAL_APPLICATION_TRANSFER, .proposal = proposal->id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Removes the new author's review, and checks again whether the review step ends. If too few
 * members may still review the proposal, it waits for a chair. */
static enum conclave_code count_again(struct travel *travel)
{
    struct journey *journey = &travel->journey;
    struct reviewers reviewers = {0};
    uint32_t step = journey->steps;
    bool enough = true;
    enum conclave_code code = review_drop(travel, journey->author);
    if (code != CONCLAVE_OK || journey->state == JOURNEY_RETURNED) {
        return code == CONCLAVE_OK ? journey_save(travel->context, journey) : code;
    }
    code = review_judge(travel, REVIEW_APPROVE);
    if (code == CONCLAVE_OK && journey->steps == step && journey->state == JOURNEY_ACTIVE &&
        journey->stuck == STUCK_NOT) {
        code = reviewers_enough(travel->context->transaction, &reviewers, journey, &enough);
    }
    return code == CONCLAVE_OK && !enough ? travel_stuck(travel, STUCK_NO_REVIEWERS) : code;
}

enum conclave_code travel_transferred(struct machine_context *context, uint32_t proposal,
                                      uint32_t author)
{
    struct travel travel;
    struct journey *journey = &travel.journey;
    enum conclave_code code = travel_open(&travel, context, proposal);
    if (code == CONCLAVE_OK && journey->author != author) {
        code = former_author_add(context, proposal, journey->author);
        if (code == CONCLAVE_OK) {
            code = journey_transfer(context, journey, author);
        }
        bool waits = journey->state == JOURNEY_ACTIVE || journey->state == JOURNEY_RETURNED;
        if (code == CONCLAVE_OK && waits && journey->kind == STEP_REVIEW) {
            code = count_again(&travel);
        }
    }
    travel_close(&travel);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
