/* See stamps.h. */
#include "services/mailer/stamps.h"

#include <string.h>

#include "client/answer/fields.h"
#include "services/mailer/mailer.h"

#define LETTERS      "letters"
#define LETTER       LETTERS "/"
#define TOMBSTONE_MS (3u * DAY_MS)

static bool is_letter(const char *name)
{
    return strncmp(name, LETTER, strlen(LETTER)) == 0;
}

/* Returns an object with the parts of a mailbox by their names. */
static struct answer parts_of(struct answer fields)
{
    struct answer parts = answer_own(fields.scope, json_object());
    answer_foreach_field (name, value, fields, "") {
        bool is_empty = (json_is_object(value.json) || json_is_array(value.json)) &&
                        answer_count(value, "") == 0;
        if (!is_empty && strcmp(name, LETTERS) != 0 && strcmp(name, "stamps") != 0) {
            mailer_set(parts, name, json_incref(value.json));
        }
    }
    answer_foreach (letter, fields, LETTERS) {
        mailer_set(parts, answer_format(letter, LETTER "{id}"), json_incref(letter.json));
    }
    return parts;
}

/* Returns an object that has the keys of all three. */
static struct answer names_of(struct answer first, struct answer second, const json_t *third)
{
    struct answer names = answer_own(first.scope, json_copy(first.json));
    if (json_object_update(names.json, second.json) != 0 ||
        (json_is_object(third) &&
         json_object_update(names.json, answer_borrow(first.scope, third).json) != 0)) {
        scope_fail(first.scope);
    }
    return names;
}

static uint64_t stamp_of(struct answer fields, struct answer parts, const char *name)
{
    struct answer stamps = answer_at(fields, "stamps");
    if (answer_field(stamps, name).json != NULL) {
        return answer_u64(answer_field(stamps, name), "");
    }
    if (answer_field(parts, name).json != NULL) {
        return 1;
    }
    return is_letter(name) ? answer_u64(stamps, LETTERS) : 0;
}

static bool is_deleted_letter(struct answer fields, struct answer parts, const char *name)
{
    return is_letter(name) && answer_field(parts, name).json == NULL &&
           answer_field(answer_at(fields, "stamps"), name).json != NULL;
}

static void drop_tombstones(struct answer stamps, struct answer parts, uint64_t now_ms)
{
    answer_foreach_field (name, stamp, answer_own(stamps.scope, json_copy(stamps.json)), "") {
        uint64_t stamp_ms = answer_u64(stamp, "");
        if (is_letter(name) && answer_field(parts, name).json == NULL &&
            stamp_ms + TOMBSTONE_MS < now_ms) {
            if (stamp_ms > answer_u64(stamps, LETTERS)) {
                mailer_set_number(stamps, LETTERS, stamp_ms);
            }
            (void)json_object_del(stamps.json, name);
        }
    }
}

bool stamps_update(struct answer stamps, struct answer before, struct answer after, uint64_t now_ms)
{
    struct answer old = parts_of(before);
    struct answer parts = parts_of(after);
    uint64_t next_ms = now_ms;
    bool has_changed = false;
    answer_foreach_field (name, stamp, stamps, "") {
        next_ms = answer_u64(stamp, "") < next_ms ? next_ms : answer_u64(stamp, "") + 1;
    }
    answer_foreach_field (name, part, names_of(old, parts, NULL), "") {
        if (json_equal(answer_field(old, name).json, answer_field(parts, name).json) == 0) {
            mailer_set_number(stamps, name, next_ms);
            has_changed = true;
        }
    }
    drop_tombstones(stamps, parts, now_ms);
    return has_changed;
}

/* Replaces a part, or deletes it if `value` is NULL. */
static void set_part(struct answer fields, const char *name, json_t *value)
{
    struct answer letters = answer_field_array(fields, LETTERS);
    if (!is_letter(name)) {
        (void)json_object_del(fields.json, name);
        if (value != NULL) {
            mailer_set(fields, name, json_deep_copy(value));
        }
        return;
    }
    for (size_t i = answer_count(letters, ""); i-- > 0;) {
        if (answer_is(answer_item(letters, i), "id", name + strlen(LETTER))) {
            (void)json_array_remove(letters.json, i);
        }
    }
    if (value != NULL && json_array_append_new(letters.json, json_deep_copy(value)) != 0) {
        scope_fail(fields.scope);
    }
}

bool stamps_merge(struct answer fields, struct answer other)
{
    struct answer own = parts_of(fields);
    struct answer parts = parts_of(other);
    struct answer newer = answer_own(fields.scope, json_object());
    answer_foreach_field (name, any, names_of(own, parts, answer_at(other, "stamps").json), "") {
        uint64_t stamp_ms = stamp_of(other, parts, name);
        bool wins =
            (is_deleted_letter(other, parts, name) && answer_field(own, name).json != NULL) ||
            (stamp_ms > stamp_of(fields, own, name) && !is_deleted_letter(fields, own, name));
        if (wins && strcmp(name, "stamps") != 0) {
            mailer_set_number(newer, name, stamp_ms);
        }
    }
    answer_foreach_field (name, stamp, newer, "") {
        if (strcmp(name, LETTERS) != 0) {
            set_part(fields, name, answer_field(parts, name).json);
        }
        mailer_set(answer_field_object(fields, "stamps"), name, json_incref(stamp.json));
    }
    return answer_count(newer, "") > 0;
}

bool stamps_know_letter(struct answer fields, const char *id)
{
    answer_foreach (letter, fields, LETTERS) {
        if (answer_is(letter, "id", id)) {
            return true;
        }
    }
    return answer_field(answer_at(fields, "stamps"), scope_format(fields.scope, LETTER "%s", id))
               .json != NULL;
}
