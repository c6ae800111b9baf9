/* See mentioned.h. */
#include "governance/discussion/mentioned.h"

#include "common/base/state_version.h"
#include "governance/discussion/mentions.h"

/* Finds the member with exactly this id. */
static enum conclave_code find_exact(struct kv_transaction *transaction, struct slice id,
                                     struct member_spellings *found)
{
    bool key_ended;
    enum conclave_code code = member_find(transaction, id, &found->members[0], &key_ended);
    found->count = code == CONCLAVE_OK;
    found->more = false;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code mentioned_look_up(struct kv_transaction *transaction, struct slice name,
                                     bool any_case, struct member_spellings *found)
{
    struct slice trimmed = mentions_trim(name);
    bool has_punctuation = trimmed.size < name.size;
    TRY(find_exact(transaction, name, found));
    if (found->count == 0 && has_punctuation) {
        TRY(find_exact(transaction, trimmed, found));
    }
    if (found->count == 0 && any_case) {
        TRY(member_spellings_find(transaction, name, found));
    }
    if (found->count == 0 && any_case && has_punctuation) {
        TRY(member_spellings_find(transaction, trimmed, found));
    }
    return CONCLAVE_OK;
}

bool mentioned_has(struct slice mentions, uint32_t member)
{
    for (size_t i = 0; i < mentions.size; i += 4) {
        if (load_be32(mentions.data + i) == member) {
            return true;
        }
    }
    return false;
}

/* Adds the member who was found, if there is exactly one. Ignores the author, and duplicates. */
static void add_mention(const struct member_spellings *found, uint32_t author,
                        struct mentioned *mentioned)
{
    if (member_spellings_unique(found) && found->members[0] != author &&
        !mentioned_has(mentioned_slice(mentioned), found->members[0])) {
        ASSERT(mentioned->size < sizeof mentioned->members);
        store_be32(mentioned->members + mentioned->size, found->members[0]);
        mentioned->size += 4;
    }
}

enum conclave_code mentioned_find(struct machine_context *context, struct slice text,
                                  struct slice voter, uint32_t author, struct mentioned *mentioned)
{
    struct slice names[LIMIT_MENTIONS];
    struct member_spellings found;
    size_t count = mentions_find(text, names);
    bool any_case = context->head.state_version >= STATE_VERSION_5;
    mentioned->size = 0;
    TRY(find_exact(context->transaction, voter, &found));
    add_mention(&found, author, mentioned);
    for (size_t i = 0; i < count; i++) {
        TRY(mentioned_look_up(context->transaction, names[i], any_case, &found));
        add_mention(&found, author, mentioned);
    }
    return CONCLAVE_OK;
}

enum conclave_code mentioned_pack(struct machine_context *context, struct slice mentions,
                                  struct buffer *packed)
{
    codec_write_array(packed, (uint32_t)(mentions.size / 4));
    for (size_t i = 0; i < mentions.size; i += 4) {
        struct member member;
        TRY(member_load(context->transaction, load_be32(mentions.data + i), &member));
        codec_write_string(packed, member.id);
    }
    return packed->status;
}
