/* See report.h. */
#include "client/trouble/report.h"

#include <string.h>

#include "client/answer/builder.h"
#include "client/library/client.h"
#include "common/auth/node_author.h"
#include "common/codec/utf8.h"
#include "common/codec/writer.h"

#define ASK_MS       1000u
#define PARAMS_BYTES 1024u

struct slice trouble_clean_detail(struct scope *scope, const char *detail)
{
    struct builder line = builder_begin(scope);
    for (const char *word = scope_safe(scope, detail); *word != '\0'; word += strspn(word, " ")) {
        size_t size = strcspn(word, " ");
        bool is_address = memchr(word, '@', size) != NULL;
        builder_add_item(&line, " ", is_address ? "..." : scope_copy(scope, slice_of(word, size)));
        word += size;
    }
    return codec_utf8_whole(slice_of(
        line.text, line.size < LIMIT_HOST_DETAIL_BYTES ? line.size : LIMIT_HOST_DETAIL_BYTES));
}

static void write_report(struct buffer *params, const struct trouble_report *report)
{
    struct scope scope = {0};
    codec_write_map(params, 4);
    codec_write_text(params, "service");
    codec_write_text(params, report->service);
    codec_write_text(params, "state");
    codec_write_text(params, report->state == NULL ? "ok" : report->state);
    codec_write_text(params, "time");
    codec_write_u64(params, report->time_ms);
    codec_write_text(params, "detail");
    codec_write_string(params,
                       trouble_clean_detail(&scope, report->detail == NULL ? "" : report->detail));
    scope_clear(&scope);
}

bool trouble_report(struct conclave_client *client, const struct trouble_report *report)
{
    ASSERT(client != NULL && report != NULL && report->service != NULL);
    if (!client_identify(client) || strcmp(client->member, READER_AUTHOR) != 0) {
        return false;
    }
    struct buffer params;
    buffer_init(&params, PARAMS_BYTES);
    write_report(&params, report);
    enum conclave_code code = CONCLAVE_UNREACHABLE;
    for (size_t i = 0;
         i < client->given_endpoint_count && params.status == CONCLAVE_OK && code != CONCLAVE_OK;
         i++) {
        struct conclave_bytes result;
        code = conclave_ask(client, i, "host.report", params.data, params.size, ASK_MS, &result);
    }
    buffer_close(&params);
    return code == CONCLAVE_OK;
}
