/* See events.h. */
#include "proof/audit/events.h"

#include "proof/audit/value.h"
#include "common/base/memory.h"

/* The fields of each type of event that become those of struct audit_event. "": none. */
static const struct form {
    const char *type, *subject, *member, *word, *name, *number;
} forms[] = {
    [AUDIT_EVENT_ADOPTED] = {"constitution.adopted", "proposal", "by", "", "", "version"},
    [AUDIT_EVENT_GROUP] = {"group.changed", "group", "member", "change", "", ""},
    [AUDIT_EVENT_NOTICE] = {"notice.added", "proposal", "by", "kind", "command", "notice"},
    [AUDIT_EVENT_MEMBER] = {"member.changed", "", "member", "status", "", ""},
    [AUDIT_EVENT_OPENED] = {"poll.opened", "poll", "", "", "", ""},
    [AUDIT_EVENT_CLOSED] = {"poll.closed", "poll", "", "by", "", ""},
    [AUDIT_EVENT_STAGE] = {"proposal.changed", "proposal", "", "stage", "", "revision"},
    [AUDIT_EVENT_STEP] = {"proposal.step", "proposal", "", "end", "step", ""},
    [AUDIT_EVENT_LATE] = {"proposal.late", "proposal", "", "late", "step", ""},
    [AUDIT_EVENT_STUCK] = {"proposal.stuck", "proposal", "", "why", "step", ""},
    [AUDIT_EVENT_FLOOR] = {"meeting.floor", "proposal", "", "state", "meeting", "at"},
    [AUDIT_EVENT_ENACTED] = {"proposal.enacted", "proposal", "", "", "", "revision"},
    [AUDIT_EVENT_REPLACED] = {"proposal.replaced", "proposal", "", "", "by", ""},
    [AUDIT_EVENT_DEPART] = {"departure.changed", "", "member", "change", "", ""},
    [AUDIT_EVENT_RECOVERY] = {"recovery.changed", "", "member", "change", "", ""},
};

void audit_events_close(struct audit_events *events)
{
    memory_free(events->all);
    *events = (struct audit_events){0};
}

/* An event is a short map whose first pair is "type", with a short text. */
bool audit_event_is(struct slice packed, const char *type)
{
    static const char key[] = "\xa4type";
    size_t size = strlen(type);
    size_t at = 1 + strlen(key);
    return packed.size > at + size && packed.data[at] == (0xa0 | size) &&
           memcmp(packed.data + at + 1, type, size) == 0 &&
           memcmp(packed.data + 1, key, strlen(key)) == 0;
}

static enum conclave_code append(struct audit_events *events, enum audit_event_type type,
                                 struct part part, const msgpack_object *map)
{
    const struct form *form = &forms[type];
    if (events->count == events->capacity) {
        size_t capacity = events->capacity == 0 ? 16 : 2 * events->capacity;
        struct audit_event *all = memory_resize(events->all, capacity * sizeof *all);
        if (all == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        events->all = all;
        events->capacity = capacity;
    }
    struct audit_event *event = &events->all[events->count++];
    *event = (struct audit_event){
        .type = type, .part = part, .number = value_u64(value_get(map, form->number), 0)};
    /* An empty or absent text stays "". */
    (void)value_copy_id(event->subject, value_bytes(value_get(map, form->subject)));
    (void)value_copy_id(event->member, value_bytes(value_get(map, form->member)));
    (void)value_copy_id(event->word, value_bytes(value_get(map, form->word)));
    (void)value_copy_id(event->name, value_bytes(value_get(map, form->name)));
    (void)value_copy_id(event->track, value_bytes(value_get(map, "track")));
    struct slice sha256 = value_bytes(value_get(map, "sha256"));
    memcpy(event->sha256, sha256.data, sha256.size == sizeof event->sha256 ? sha256.size : 0);
    struct slice key = value_bytes(value_get(map, "key"));
    memcpy(event->key, key.data, key.size == sizeof event->key ? key.size : 0);
    return CONCLAVE_OK;
}

enum conclave_code audit_events_add(struct audit_events *events, struct part part,
                                    struct slice packed)
{
    if (!events->bound && audit_event_is(packed, forms[AUDIT_EVENT_NOTICE].type)) {
        events->earlier_notices++;
        return CONCLAVE_OK;
    }
    /* The first two types exist only under a constitution, so the first of them begins one. */
    size_t count = events->bound ? sizeof forms / sizeof forms[0] : AUDIT_EVENT_GROUP + 1u;
    size_t type = 0;
    while (type < count && !audit_event_is(packed, forms[type].type)) {
        type++;
    }
    if (audit_event_is(packed, forms[AUDIT_EVENT_RECOVERY].type)) {
        type = AUDIT_EVENT_RECOVERY;
    } else if (type == count) {
        return CONCLAVE_OK;
    }
    if ((type == AUDIT_EVENT_RECOVERY || type == AUDIT_EVENT_DEPART) && part.kind == PART_COMMAND) {
        return CONCLAVE_OK;
    }
    struct codec_tree tree;
    TRY(codec_parse(&tree, packed));
    events->bound = events->bound || type != AUDIT_EVENT_RECOVERY;
    enum conclave_code code = append(events, (enum audit_event_type)type, part, &tree.root);
    codec_tree_close(&tree);
    return code;
}
