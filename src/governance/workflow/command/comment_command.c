/* See comment_command.h. */
#include "governance/workflow/command/comment_command.h"

#include "common/schema/comment.h"
#include "governance/discussion/mentioned.h"
#include "governance/state/events.h"

static bool is_space(uint8_t byte)
{
    return byte == '\t' || byte == '\n' || byte == '\r' || byte == ' ';
}

enum conclave_code comment_check_text(struct machine_context *context, const char *field,
                                      struct slice text)
{
    bool blank = true;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t byte = text.data[i];
        if ((byte < 0x20 && !is_space(byte)) || byte == 0x7f) {
            return refuse(context, REFUSAL_TEXT_CONTROL, .field = slice_of_text(field),
                          .byte = byte, .got = i + 1);
        }
        blank = blank && is_space(byte);
    }
    return blank ? refuse(context, REFUSAL_TEXT_BLANK, .field = slice_of_text(field)) : CONCLAVE_OK;
}

enum conclave_code comment_named(struct machine_context *context, uint64_t number,
                                 struct buffer *copy, struct comment *comment)
{
    enum conclave_code code = comment_load_copy(context->transaction, number, copy, comment);
    return code == CONCLAVE_NOT_FOUND ? refuse(context, REFUSAL_COMMENT_UNKNOWN, .comment = number)
                                      : code;
}

enum conclave_code comment_send_changed(struct machine_context *context,
                                        const struct command *command,
                                        const struct comment *comment, const char *change)
{
    struct buffer mentions;
    buffer_init(&mentions, LIMIT_FRAME_BYTES);
    enum conclave_code code = mentioned_pack(context, comment->mentions, &mentions);
    if (code == CONCLAVE_OK) {
        const struct comment_changed_event event = {
            .comment = comment->number,
            .on = comment->on,
            .author = comment->author,
            .kind = slice_of_text(comment_kind_name(comment->kind)),
            .change = slice_of_text(change),
            .by = command->envelope->author};
        code = event_emit_list(context, "comment.changed", &event, buffer_slice(&mentions));
    }
    buffer_close(&mentions);
    return code;
}
