/* Under a constitution, the file decides on which track a proposal goes, and which effects it has
 * (docs/reference/CONSTITUTION.md). These functions find that placement for a submission or
 * revision, and write nothing. */
#ifndef GOVERNANCE_PLACEMENT_H
#define GOVERNANCE_PLACEMENT_H

#include "governance/member/member.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/replaces.h"
#include "governance/track/track.h"

/* What the author asks for. A field that the command lacks has no data, or is NULL. */
struct placement_request {
    struct slice proposal;
    uint32_t author;   /* member number */
    uint32_t co_owner; /* set by placement_for_revision: a second owner who must be checked */
    struct slice category;
    struct slice track;
    const msgpack_object *effects;
    struct slice member; /* for `$member` */
    const struct replaces *replaces;
    struct slice main;       /* the proposal to which it is attached */
    uint32_t main_revision;  /* the revision of `main` that the author has read; 0: the newest */
    struct slice main_title; /* the title that an amendment gives `main`; empty: none */
    bool keeps_text;         /* it is the author's revision, and has no new body */
};

/* The texts are copies, so they stay valid after writes. */
struct placement {
    char track[LIMIT_ID_BYTES + 1];
    char category[LIMIT_NAME_BYTES + 1];
    char member[LIMIT_ID_BYTES + 1];
    uint32_t version;        /* of the track */
    uint32_t policy_version; /* see placement_policy_version */
    uint32_t recused;        /* member number, or 0 */
    bool amends;             /* the track is the amending track */
    bool is_rival_amendment; /* an option with effects, for a vote of the amending track */
    bool of_applicant;
    bool by_amendment;      /* an attached amendment makes this revision */
    bool is_heavy;          /* the revision counts towards DAILY_AMENDMENTS of its author */
    uint32_t main;          /* the number of the proposal to which it is attached, or 0 */
    uint32_t main_revision; /* the newest revision of that proposal */
    struct buffer effects;  /* packed; empty: none */
};

/* Copies a text into an array, and ends it with a zero. The caller has checked its length. */
#define COPY_TEXT(array_, text_) placement_copy_text(array_, sizeof(array_), text_)
void placement_copy_text(char *to, size_t size, struct slice text);

/* Joins the names of groups or tracks with commas, for a refusal. The result points into `text`. */
#define PLACEMENT_NAMES_BYTES ((size_t)LABELS_MAX * (LIMIT_ID_BYTES + 2))
struct slice placement_join_names(const struct labels *names, char text[PLACEMENT_NAMES_BYTES]);

void placement_open(struct placement *placement);
void placement_close(struct placement *placement);

/* Places a new proposal, or refuses it. */
enum conclave_code placement_for_submit(struct machine_context *context,
                                        const struct placement_request *request,
                                        struct placement *placement) MUST_USE;

/* Places a stored proposal again, or refuses. It keeps the category, effects and member that
 * `changes` lacks. `changes` names no track. If `counted`, a move to another track is refused at
 * that track's `max_open`. */
enum conclave_code placement_for_revision(struct machine_context *context,
                                          const struct proposal *proposal,
                                          const struct placement_request *changes, bool counted,
                                          struct placement *placement) MUST_USE;

/* Sets `may` to whether the member may submit proposals on the track. */
enum conclave_code placement_may_submit(const struct machine_context *context,
                                        const struct track *track, const struct member *member,
                                        bool *may) MUST_USE;

/* Adds up the versions in force of the policies of all votes on the track, for this category.
 * Versions only grow, so the sum changes whenever one of these policies does. */
enum conclave_code placement_policy_version(struct kv_transaction *transaction,
                                            const struct track *track, struct slice category,
                                            uint32_t *version) MUST_USE;

/* Refuses `replaces` unless a proposal on this track and of this category may replace them all. */
enum conclave_code placement_check_replaces(struct machine_context *context, struct slice track,
                                            struct slice category, const struct replaces *replaces)
    MUST_USE;

/* Refuses a member as the owner of a proposal that somebody else has submitted, if the member may
 * not submit on its track, or the track fixes the effects. */
enum conclave_code placement_check_owner(struct machine_context *context, struct slice proposal,
                                         struct slice track_id, const struct track *track,
                                         const struct member *member) MUST_USE;

#endif
