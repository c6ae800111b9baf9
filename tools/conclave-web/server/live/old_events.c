/* See old_events.h. */
#include "server/live/old_events.h"

#include "common/base/memory.h"
#include "server/live/messages.h"

/* A job ends after this many bytes or pages, so that it does not keep its thread for long. */
#define PART_BYTES (128u * 1024u)
#define PART_PAGES 16u

struct old_events_job {
    struct upstream_job job;
    uint64_t after;
    type_set types;
    void *context;
    old_events_done *done;

    enum conclave_code code; /* SHUTTING_DOWN until the job runs */
    uint64_t last;           /* index of the last message in `messages`, or 0 */
    struct buffer messages;
};

static void add_message(void *context, uint64_t index, struct slice message)
{
    struct old_events_job *this = context;
    if (types_match(this->types, message)) {
        buffer_append(&this->messages, message.data, message.size);
        this->last = index;
    }
}

static void run(struct upstream_job *job, struct conclave_client *client)
{
    struct old_events_job *this = (struct old_events_job *)job;
    struct messages messages;
    bool more = true;
    this->code = CONCLAVE_OK;
    messages_open(&messages, this->after + 1);
    for (unsigned i = 0; more && this->code == CONCLAVE_OK; i++) {
        bool enough = i >= PART_PAGES || this->messages.size >= PART_BYTES;
        /* Stop only after at least one complete entry. */
        if (enough && messages.index > this->after + 1) {
            break;
        }
        this->code = messages_read(&messages, client, this, add_message, &more);
    }
    if (this->code == CONCLAVE_OK && messages.index > this->after + 1) {
        this->after = messages.index - 1;
        /* The last messages did not match the reader's types, so send only an id, which lets the
         * reader continue after them. */
        if (this->last < this->after) {
            messages_write_id(&this->messages, this->after);
        }
    }
    messages_close(&messages);
    this->code = this->code == CONCLAVE_OK ? this->messages.status : this->code;
}

static void finish(struct upstream_job *job)
{
    struct old_events_job *this = (struct old_events_job *)job;
    this->done(this->context, this->code, this->after, buffer_slice(&this->messages));
    buffer_close(&this->messages);
    memory_free(this);
}

bool old_events_read(struct gateway *gateway, uint64_t after, type_set types, void *context,
                     old_events_done *done)
{
    struct old_events_job *this = memory_allocate_zeroed(1, sizeof *this);
    if (this == NULL) {
        return false;
    }
    *this = (struct old_events_job){.job = {.run = run, .done = finish},
                                    .after = after,
                                    .types = types,
                                    .code = CONCLAVE_SHUTTING_DOWN,
                                    .context = context,
                                    .done = done};
    buffer_init(&this->messages, SIZE_MAX);
    if (!upstream_start(gateway->upstream, UPSTREAM_QUERIES, &this->job)) {
        memory_free(this);
        return false;
    }
    return true;
}
