/* See tracks.h. */
#include "proof/audit/tracks.h"

#define BODY_PLACE \
    6u /* index of the body in an envelope (docs/reference/PROTOCOL.md, "Commands") */

#define DAYS(count) (UINT64_C(86400000) * (count))

/* Version 1 of the presets. Their votes are open to all active members, and last seven days. */
static const struct preset {
    const char *id;
    struct {
        const char *category, *policy;
    } policies[4]; /* by category; other categories use PRESET_POLICY */
    struct audit_track_steps steps;
} presets[] = {
    {"charter",
     {{"architecture", "super-majority-80"},
      {"breaking", "unanimous"},
      {"security", "unanimous"},
      {"technical", "expert-review"}},
     {.all = {{.name = "initial-review", .by = "chair", .approvals = 1, .within_ms = DAYS(3)},
              {.name = "technical-review",
               .by = "expert:technical",
               .approvals = 2,
               .within_ms = DAYS(5)},
              {.name = "discussion",
               .kind = AUDIT_STEP_DISCUSSION,
               .at_least_ms = DAYS(3),
               .within_ms = DAYS(14)},
              {.name = "vote", .kind = AUDIT_STEP_VOTE},
              {.name = "planning", .kind = AUDIT_STEP_WORK, .within_ms = DAYS(14)},
              {.name = "execution",
               .kind = AUDIT_STEP_WORK,
               .within_ms = DAYS(90),
               .report_ms = DAYS(7)}},
      .count = 6}},
    {"membership",
     {{NULL, NULL}},
     {.all = {{.name = "application", .by = "chair", .approvals = 1, .within_ms = DAYS(3)},
              {.name = "assessment",
               .kind = AUDIT_STEP_WORK,
               .within_ms = DAYS(7),
               .late = AUDIT_LATE_GOES_ON},
              {.name = "interview",
               .kind = AUDIT_STEP_DISCUSSION,
               .at_least_ms = DAYS(3),
               .within_ms = DAYS(14)},
              {.name = "vote", .kind = AUDIT_STEP_VOTE},
              {.name = "onboarding",
               .kind = AUDIT_STEP_WORK,
               .within_ms = DAYS(14),
               .late = AUDIT_LATE_GOES_ON}},
      .count = 5,
      .admits = true}},
};
#define PRESET_OPEN_MS DAYS(7)
#define PRESET_POLICY  "simple-majority"

static const struct preset *find_preset(struct slice id)
{
    for (size_t i = 0; i < sizeof presets / sizeof presets[0]; i++) {
        if (slice_is_text(id, presets[i].id)) {
            return &presets[i];
        }
    }
    return NULL;
}

struct audit_track {
    char id[LIMIT_ID_BYTES + 1];
    struct slice *versions; /* owned; for each version, the envelope of its track.put */
    size_t count, capacity;
    struct audit_track *next;
};

void audit_tracks_close(struct audit_tracks *tracks)
{
    audit_index_close(&tracks->by_id, tracks->heap);
    while (tracks->first != NULL) {
        struct audit_track *track = tracks->first;
        tracks->first = track->next;
        for (size_t i = 0; i < track->count; i++) {
            paged_free(tracks->heap, (void *)(uintptr_t)track->versions[i].data);
        }
        paged_free(tracks->heap, track->versions);
        paged_free(tracks->heap, track);
    }
    *tracks = (struct audit_tracks){0};
}

static struct audit_track *find(const struct audit_tracks *tracks, struct slice id)
{
    return audit_index_find(&tracks->by_id, id);
}

static struct audit_track *add(struct audit_tracks *tracks, struct slice id)
{
    struct audit_track *track = paged_allocate(tracks->heap, 1, sizeof *track);
    if (track == NULL) {
        return NULL;
    }
    memcpy(track->id, id.data, id.size);
    track->next = tracks->first;
    tracks->first = track;
    enum conclave_code code =
        audit_index_put(&tracks->by_id, tracks->heap, track, slice_of(track->id, id.size));
    return code == CONCLAVE_OK ? track : NULL;
}

static enum conclave_code add_version(struct paged *heap, struct audit_track *track,
                                      struct slice envelope)
{
    if (track->count == track->capacity) {
        size_t capacity = track->capacity == 0 ? 4 : 2 * track->capacity;
        struct slice *versions =
            paged_resize(heap, track->versions, capacity * sizeof *track->versions);
        if (versions == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        track->versions = versions;
        track->capacity = capacity;
    }
    uint8_t *copy = paged_allocate(heap, envelope.size, 1);
    if (copy == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memcpy(copy, envelope.data, envelope.size);
    track->versions[track->count++] = slice_of(copy, envelope.size);
    return CONCLAVE_OK;
}

enum conclave_code audit_tracks_apply(struct audit_tracks *tracks, const struct envelope *envelope)
{
    ASSERT(tracks != NULL && envelope != NULL);
    if (!slice_is_text(envelope->kind, "track.put")) {
        return CONCLAVE_OK;
    }
    struct slice id = value_bytes(value_get(envelope->body, "id"));
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct audit_track *track = find(tracks, id);
    track = track == NULL ? add(tracks, id) : track;
    return track == NULL ? CONCLAVE_NO_MEMORY : add_version(tracks->heap, track, envelope->bytes);
}

/* --- Steps --- */

static bool copy(char *to, size_t size, const msgpack_object *value)
{
    struct slice text = value_bytes(value);
    if (text.size >= size) {
        return false;
    }
    memcpy(to, text.data, text.size);
    to[text.size] = '\0';
    return true;
}

/* Reads the kind of a step and its times. */
static void read_times(const msgpack_object *item, struct audit_step *step)
{
    const msgpack_object *kind = value_get(item, "kind");
    const msgpack_object *late = value_get(item, "late");
    bool discusses = value_is(kind, "discussion");
    step->kind = discusses                 ? AUDIT_STEP_DISCUSSION
                 : value_is(kind, "vote")  ? AUDIT_STEP_VOTE
                 : value_is(kind, "work")  ? AUDIT_STEP_WORK
                 : value_is(kind, "enact") ? AUDIT_STEP_ENACT
                                           : AUDIT_STEP_REVIEW;
    step->at_least_ms =
        value_u64(value_get(item, step->kind == AUDIT_STEP_ENACT ? "after" : "at_least"), 0);
    step->within_ms = value_u64(value_get(item, discusses ? "at_most" : "within"),
                                step->kind == AUDIT_STEP_REVIEW ? step->at_least_ms : 0);
    step->report_ms = value_u64(value_get(item, "report_every"), 0);
    step->late = value_is(late, "next")     ? AUDIT_LATE_GOES_ON
                 : value_is(late, "return") ? AUDIT_LATE_RETURNS
                 : value_is(late, "reject") ? AUDIT_LATE_REJECTS
                                            : AUDIT_LATE_STAYS;
    step->is_notice = value_get(item, "notice") != NULL;
    if (step->is_notice) {
        step->at_least_ms = step->within_ms = value_u64(value_get(item, "notice"), 0);
        step->late = AUDIT_LATE_GOES_ON;
    }
}

enum conclave_code audit_steps_read(const msgpack_object *items, struct audit_track_steps *steps)
{
    if (value_count(items) > LIMIT_STEPS) {
        return CONCLAVE_BAD_REQUEST;
    }
    for (uint32_t i = 0; i < value_count(items); i++) {
        const msgpack_object *item = value_item(items, i);
        struct audit_step *step = &steps->all[steps->count++];
        step->ready = value_true(value_get(item, "ready"));
        step->approvals = value_u64(value_get(item, "approvals"), 0);
        step->objections = value_u64(value_get(item, "objections"), 0);
        step->keeps_reviews = value_true(value_get(item, "keep_reviews"));
        step->self_review = value_true(value_get(item, "self_review"));
        step->sponsors = value_is(value_get(item, "objections"), "ignore");
        step->map = item;
        read_times(item, step);
        if (!copy(step->name, sizeof step->name, value_get(item, "name")) ||
            !copy(step->by, sizeof step->by, value_get(item, "by"))) {
            return CONCLAVE_BAD_REQUEST;
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_tracks_steps(const struct audit_tracks *tracks, struct slice id,
                                      uint64_t version, struct audit_track_steps *steps)
{
    ASSERT(tracks != NULL && steps != NULL);
    const struct preset *preset = find_preset(id);
    const struct audit_track *track = find(tracks, id);
    uint64_t place = version - (preset != NULL ? 2 : 1); /* the preset is version 1 */
    *steps = (struct audit_track_steps){.count = 0};
    if (preset != NULL && version == 1) {
        *steps = preset->steps;
        return CONCLAVE_OK;
    }
    if (track == NULL || place >= track->count) {
        return CONCLAVE_OK;
    }
    struct codec_tree tree;
    enum conclave_code code = codec_parse(&tree, track->versions[place]);
    if (code == CONCLAVE_OK) {
        const msgpack_object *body = value_item(&tree.root, BODY_PLACE);
        const msgpack_object *map = value_get(body, "track");
        steps->admits = value_true(value_get(map, "admits"));
        code = audit_steps_read(value_get(map, "steps"), steps);
        codec_tree_close(&tree);
    }
    for (uint32_t i = 0; i < steps->count; i++) {
        steps->all[i].map = NULL;
    }
    return code;
}

uint32_t audit_steps_find(const struct audit_track_steps *steps, enum audit_step_kind kind)
{
    uint32_t place = 0;
    while (place < steps->count && steps->all[place].kind != kind) {
        place++;
    }
    return place;
}

uint32_t audit_steps_named(const struct audit_track_steps *steps, const char *name)
{
    uint32_t place = 0;
    while (place < steps->count && strcmp(steps->all[place].name, name) != 0) {
        place++;
    }
    return place;
}

/* --- Votes --- */

bool audit_same_category(struct slice one, struct slice other)
{
    bool same = one.size == other.size;
    for (size_t i = 0; same && i < one.size; i++) {
        same = slice_lower_case(one.data[i]) == slice_lower_case(other.data[i]);
    }
    return same;
}

struct slice audit_policy_of(const msgpack_object *step, struct slice category)
{
    const msgpack_object *policies = value_get(step, "policies");
    bool listed = policies != NULL && policies->type == MSGPACK_OBJECT_MAP;
    for (uint32_t i = 0; listed && i < policies->via.map.size; i++) {
        const msgpack_object_kv *pair = &policies->via.map.ptr[i];
        if (audit_same_category(value_bytes(&pair->key), category)) {
            return value_bytes(&pair->val);
        }
    }
    return value_bytes(value_get(step, "policy"));
}

static bool same_labels(const msgpack_object *one, const msgpack_object *other)
{
    bool same = value_count(one) == value_count(other);
    for (uint32_t i = 0; same && i < value_count(one); i++) {
        same = slice_equal(value_bytes(value_item(one, i)), value_bytes(value_item(other, i)));
    }
    return same;
}

bool audit_same_delegation(const msgpack_object *step, const msgpack_object *poll)
{
    uint64_t steps = step == NULL ? 0 : value_u64(value_get(step, "steps"), 1);
    return steps == value_u64(value_get(poll, "steps"), 0) &&
           value_u64(value_get(step, "most"), 0) == value_u64(value_get(poll, "most"), 0) &&
           value_true(value_get(step, "quorum")) == value_true(value_get(poll, "quorum"));
}

static bool has_vote(const msgpack_object *track, const struct audit_asked *poll)
{
    const msgpack_object *steps = value_get(track, "steps");
    for (uint32_t i = 0; i < value_count(steps); i++) {
        const msgpack_object *step = value_item(steps, i);
        if (value_is(value_get(step, "kind"), "vote") &&
            value_u64(value_get(step, "open_for"), 0) == poll->open_for_ms &&
            slice_equal(audit_policy_of(step, poll->category), poll->policy) &&
            same_labels(value_get(step, "classes"), poll->classes) &&
            audit_hiding_equal(audit_hiding_read(step, poll->of_policy, poll->can_be_secret),
                               poll->hiding) &&
            audit_same_delegation(value_get(step, "delegation"), poll->delegation)) {
            return true;
        }
    }
    return false;
}

static bool preset_has_vote(const struct preset *preset, const struct audit_asked *poll)
{
    const char *policy = PRESET_POLICY;
    for (size_t i = 0; i < sizeof preset->policies / sizeof preset->policies[0]; i++) {
        const char *category = preset->policies[i].category;
        if (category != NULL && audit_same_category(slice_of_text(category), poll->category)) {
            policy = preset->policies[i].policy;
        }
    }
    return slice_is_text(poll->policy, policy) && poll->open_for_ms == PRESET_OPEN_MS &&
           audit_hiding_equal(audit_hiding_read(NULL, poll->of_policy, poll->can_be_secret),
                              poll->hiding) &&
           value_count(poll->classes) == 0 && audit_same_delegation(NULL, poll->delegation);
}

enum conclave_code audit_tracks_ask(const struct audit_tracks *tracks,
                                    const struct audit_asked *poll, bool *asked)
{
    ASSERT(tracks != NULL && poll != NULL && asked != NULL);
    const struct preset *preset = find_preset(poll->track);
    const struct audit_track *track = find(tracks, poll->track);
    uint64_t place = poll->version - (preset != NULL ? 2 : 1); /* the preset is version 1 */
    *asked = preset != NULL && poll->version == 1 && preset_has_vote(preset, poll);
    if (track == NULL || place >= track->count) {
        return CONCLAVE_OK;
    }
    struct codec_tree tree;
    TRY(codec_parse(&tree, track->versions[place]));
    const msgpack_object *body = value_item(&tree.root, BODY_PLACE);
    *asked = has_vote(value_get(body, "track"), poll);
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}
