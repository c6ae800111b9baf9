/* See requests.h. */
#include "import/requests.h"

#include "common/codec/writer.h"

/* Each kind of object has its own code for "does not exist", and all have the same exit status. */
static void report_unless_missing(void *context, enum conclave_code code, const char *problem)
{
    if (conclave_code_exit_status(code) != conclave_code_exit_status(CONCLAVE_NOT_FOUND)) {
        cli_source(context)->report(context, code, problem);
    }
}

struct answer import_lookup(struct cli *cli, struct scope *scope, const char *method,
                            const struct param *params)
{
    struct source source = *cli_source(cli);
    source.report = report_unless_missing;
    return source_ask(&source, method, params, .scope = scope, .is_fresh = true);
}

struct answer import_lookup_id(struct cli *cli, const char *method, const char *id)
{
    return import_lookup(cli, &cli->scope, method, PARAMS(param_text("id", id)));
}

bool import_poll_has_hash(struct answer poll, const uint8_t sha256[AUTH_SHA256_BYTES])
{
    return !answer_is(poll, "state", "cancelled") &&
           answer_is(poll, "imported.sha256",
                     scope_hex(poll.scope, slice_of(sha256, AUTH_SHA256_BYTES)));
}

int import_check_order(struct cli *cli)
{
    struct answer cluster = cli_ask(cli, "cluster.get", .is_fresh = true);
    if (!answer_has(cluster, "constitution")) {
        return cli->status;
    }
    return cli_error(cli, CONCLAVE_NOT_CHAIR,
                     "start with a new cluster: import the proposals, then the minutes, and then "
                     "run `conclave constitution found`",
                     "the past can be imported only before the constitution is adopted, because "
                     "nobody may add decisions by hand afterwards");
}

struct answer import_poll_open(struct cli *cli, const char *id, const char *title,
                               const json_t *questions, const char *voters,
                               const struct import_source *source)
{
    struct body origin;
    body_init(&origin);
    body_text(&origin, "description", source->description);
    body_key(&origin, "classes");
    codec_write_array(&origin.pairs, 1);
    codec_write_text(&origin.pairs, voters);
    body_key(&origin, "imported");
    struct codec_map map = codec_map_begin(&origin.pairs);
    codec_write_text(&origin.pairs, "source");
    codec_write_text(&origin.pairs, source->name);
    codec_write_text(&origin.pairs, "sha256");
    codec_write_bytes(&origin.pairs, slice_of(source->sha256, AUTH_SHA256_BYTES));
    if (source->date != NULL) {
        codec_write_text(&origin.pairs, "date");
        codec_write_text(&origin.pairs, source->date);
    }
    codec_map_end(map);
    /* The import closes the poll itself. The deadline is as late as possible, so that an
     * interrupted import can be run again before the poll closes with only some of its ballots. */
    struct answer reply = cli_submit(
        cli, "poll.open",
        PARAMS(param_text("id", id), param_text("title", title), param_json("questions", questions),
               param_number("open_for_ms", LIMIT_POLL_DURATION_MS), param_body(&origin)));
    body_close(&origin);
    return reply;
}

int import_submit(struct cli *cli, const char *kind, const struct param *fields)
{
    return cli_submit(cli, kind, fields).json == NULL ? cli->status : 0;
}
