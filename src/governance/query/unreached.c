/* See unreached.h. */
#include "governance/query/unreached.h"

#include "common/base/buffer.h"
#include "common/codec/writer.h"
#include "governance/discussion/mentioned.h"
#include "governance/discussion/mentions.h"

/* Appends the reason why a name that matches the members in `found` mentions nobody. Appends
 * nothing if the name mentions a member, or is the author's. */
static enum conclave_code add_cause(struct kv_transaction *transaction,
                                    const struct comment *comment,
                                    const struct member_spellings *found, struct buffer *cause)
{
    struct member member;
    if (found->count == 0) {
        buffer_append_text(cause, "no member has this id");
        return CONCLAVE_OK;
    }
    if (!member_spellings_unique(found)) {
        buffer_append_text(cause, "it is ambiguous, so write ");
        return member_spellings_write(transaction, found, cause);
    }
    TRY(member_load(transaction, found->members[0], &member));
    if (slice_equal(member.id, comment->author)) {
        return CONCLAVE_OK;
    }
    if (!mentioned_has(comment->mentions, member.number)) {
        buffer_append_text(cause, "edit the comment, and write @");
        buffer_append(cause, member.id.data, member.id.size);
    } else if (!member_contributes(&member) && member.status != MEMBER_SUSPENDED) {
        buffer_append_text(cause, "this member is ");
        buffer_append_text(cause, member_status_name(member.status));
    }
    return CONCLAVE_OK;
}

static void write_warning(struct slice name, struct slice cause, struct buffer *warnings)
{
    struct buffer sentence;
    buffer_init(&sentence, LIMIT_FRAME_BYTES);
    name = mentions_trim(name);
    buffer_append_text(&sentence, "@");
    buffer_append(&sentence, name.data, name.size < LIMIT_ID_BYTES ? name.size : LIMIT_ID_BYTES);
    buffer_append_text(&sentence, " reaches nobody: ");
    buffer_append(&sentence, cause.data, cause.size);
    codec_write_string(warnings, buffer_slice(&sentence));
    if (sentence.status != CONCLAVE_OK) {
        warnings->status = sentence.status;
    }
    buffer_close(&sentence);
}

static bool is_repeated(const struct slice *names, size_t place)
{
    for (size_t i = 0; i < place; i++) {
        if (slice_equal(mentions_trim(names[i]), mentions_trim(names[place]))) {
            return true;
        }
    }
    return false;
}

/* Finds the first name beyond LIMIT_MENTIONS. `last` is the last name within this limit. */
static bool find_surplus(struct slice text, struct slice last, struct slice *surplus)
{
    struct slice names[LIMIT_MENTIONS];
    size_t count =
        mentions_find(slice_of(last.data, text.size - (size_t)(last.data - text.data)), names);
    if (count > 0) {
        *surplus = names[0];
    }
    return count > 0;
}

enum conclave_code unreached_write(struct kv_transaction *transaction,
                                   const struct comment *comment, struct slice text,
                                   struct buffer *packed)
{
    struct slice names[LIMIT_MENTIONS];
    struct slice surplus;
    struct buffer warnings;
    struct buffer cause;
    uint32_t written = 0;
    enum conclave_code code = CONCLAVE_OK;
    size_t count = mentions_find(text, names);
    buffer_init(&warnings, LIMIT_FRAME_BYTES);
    buffer_init(&cause, LIMIT_FRAME_BYTES);
    for (size_t i = 0; i < count && code == CONCLAVE_OK; i++) {
        struct member_spellings found;
        buffer_clear(&cause);
        code = mentioned_look_up(transaction, names[i], true, &found);
        if (code == CONCLAVE_OK && !is_repeated(names, i)) {
            code = add_cause(transaction, comment, &found, &cause);
        }
        code = code == CONCLAVE_OK ? cause.status : code;
        if (code == CONCLAVE_OK && cause.size > 0) {
            write_warning(names[i], buffer_slice(&cause), &warnings);
            written++;
        }
    }
    if (count == LIMIT_MENTIONS && find_surplus(text, names[count - 1], &surplus)) {
        static_assert(LIMIT_MENTIONS == 32, "the sentence has this number");
        write_warning(surplus, slice_of_text("only the first 32 names of a comment count"),
                      &warnings);
        written++;
    }
    codec_write_array(packed, written);
    if (warnings.size > 0) {
        codec_write_raw(packed, buffer_slice(&warnings));
    }
    code = code == CONCLAVE_OK ? warnings.status : code;
    buffer_close(&cause);
    buffer_close(&warnings);
    return code;
}
