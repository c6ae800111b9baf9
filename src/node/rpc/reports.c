/* See reports.h. */
#include "node/rpc/reports.h"

#include "common/base/state_version.h"
#include "common/codec/writer.h"
#include "common/schema/session.h"
#include "node/rpc/answer.h"
#include "node/rpc/listed_nodes.h"

static const char *const service_names[REPORTS_SERVICES + 1] = {"gateway",     "mailer", "backup",
                                                                "certificate", "mail",   NULL};
static const char *const state_names[] = {"ok",         "failed",      "old", "uncopied",
                                          "incomplete", "unencrypted", NULL};

/* Returns the place of `word`, or that of the NULL at the end. */
static size_t place_of(const char *const *words, struct slice word)
{
    size_t place = 0;
    while (words[place] != NULL && !slice_is_text(word, words[place])) {
        place++;
    }
    return place;
}

bool reports_expect(struct reports *reports, const char *list, uint64_t now_ms)
{
    for (list += strspn(list, ", "); *list != '\0'; list += strspn(list, ", ")) {
        struct slice name = slice_of(list, strcspn(list, ", "));
        size_t place = place_of(service_names, name);
        if (place == REPORTS_SERVICES) {
            return false;
        }
        reports->services[place] = (struct reports_service){.state = "none", .heard_ms = now_ms};
        list += name.size;
    }
    return true;
}

void reports_hear_trustee(struct reports *reports, const uint8_t key[AUTH_PUBLIC_KEY_BYTES],
                          uint64_t now_ms)
{
    struct reports_trustee *place = reports->trustees; /* the one that is silent longest */
    for (uint32_t i = 0; i < reports->trustee_count; i++) {
        struct reports_trustee *trustee = &reports->trustees[i];
        if (memcmp(trustee->key, key, sizeof trustee->key) == 0) {
            trustee->heard_ms = now_ms;
            return;
        }
        place = trustee->heard_ms < place->heard_ms ? trustee : place;
    }
    if (reports->trustee_count < REPORTS_TRUSTEES) {
        place = &reports->trustees[reports->trustee_count++];
    }
    memcpy(place->key, key, sizeof place->key);
    place->heard_ms = now_ms;
    place->state_version = 0;
}

/* Notes which version the trustee on this connection supports. Those of 1.1.0 name none. */
static void note_trustee_version(struct rpc_request *request, uint64_t version)
{
    const struct rpc_connection *connection = request->connection;
    struct reports *reports = &request->rpc->reports;
    for (uint32_t i = 0; i < reports->trustee_count && connection->member_size > 0; i++) {
        struct reports_trustee *trustee = &reports->trustees[i];
        if (memcmp(trustee->key, connection->member_key, sizeof trustee->key) == 0) {
            trustee->state_version = version == SCHEMA_ABSENT ? 0 : (uint32_t)version;
        }
    }
}

/* Returns true if this host makes backups, and the last one has failed, is overdue, or is missing.
 * A backup that only lacks its off-site copy or its private part still has the whole log. */
static bool lacks_backup(const struct reports *reports)
{
    const struct reports_service *backup =
        &reports->services[place_of(service_names, slice_of_text("backup"))];
    return backup->state != NULL && (backup->time_ms == 0 || strcmp(backup->state, "failed") == 0 ||
                                     strcmp(backup->state, "old") == 0);
}

void rpc_consent(const struct rpc *rpc, struct replica_consent *consent)
{
    consent->lacks_backup = lacks_backup(&rpc->reports);
    for (uint32_t i = 0; i < rpc->reports.trustee_count; i++) {
        const struct reports_trustee *trustee = &rpc->reports.trustees[i];
        if (trustee->state_version >= STATE_VERSION_MAX) {
            memcpy(consent->trustees[consent->trustee_count++], trustee->key, sizeof trustee->key);
        }
    }
}

static void write_services(const struct rpc *rpc, struct buffer *answer, bool with_details)
{
    uint32_t count = 0;
    for (size_t i = 0; i < REPORTS_SERVICES; i++) {
        count += rpc->reports.services[i].state != NULL;
    }
    codec_write_text(answer, "services");
    codec_write_array(answer, count);
    for (size_t i = 0; i < REPORTS_SERVICES; i++) {
        const struct reports_service *service = &rpc->reports.services[i];
        if (service->state == NULL) {
            continue;
        }
        struct codec_map map = codec_map_begin(answer);
        codec_write_text(answer, "service");
        codec_write_text(answer, service_names[i]);
        codec_write_text(answer, "state");
        codec_write_text(answer, service->state);
        codec_write_text(answer, "age_ms");
        codec_write_u64(answer, rpc_now_ms(rpc) - service->heard_ms);
        codec_write_text(answer, "time");
        codec_write_u64(answer, service->time_ms);
        if (with_details) {
            codec_write_text(answer, "detail");
            codec_write_string(answer, slice_of(service->detail, service->detail_size));
        }
        codec_map_end(map);
    }
}

void reports_write(const struct rpc *rpc, struct buffer *answer)
{
    write_services(rpc, answer, false);
    codec_write_text(answer, "trustees");
    codec_write_array(answer, rpc->reports.trustee_count);
    for (uint32_t i = 0; i < rpc->reports.trustee_count; i++) {
        const struct reports_trustee *trustee = &rpc->reports.trustees[i];
        codec_write_map(answer, 2);
        codec_write_text(answer, "key");
        codec_write_bytes(answer, slice_of(trustee->key, sizeof trustee->key));
        codec_write_text(answer, "age_ms");
        codec_write_u64(answer, rpc_now_ms(rpc) - trustee->heard_ms);
    }
}

/* Returns OK if the report is valid, and from this node's own host. Sets `host` to the sender's. */
static enum conclave_code check_report(struct rpc_request *request,
                                       struct host_report_params *params, uint64_t *host,
                                       struct codec_error *error)
{
    const struct schema_query *schema = schema_find_query(slice_of_text(request->method->name));
    bool is_own;
    TRY(schema_decode(schema->fields(), request->params, false, params, error));
    if (place_of(service_names, params->service) == REPORTS_SERVICES ||
        state_names[place_of(state_names, params->state)] == NULL ||
        params->detail.size > LIMIT_HOST_DETAIL_BYTES) {
        codec_error_set(error, "the service or its state is unknown, or the detail is too long");
        return CONCLAVE_BAD_REQUEST;
    }
    TRY(listed_nodes_find_host(request->rpc, request->connection, host, &is_own));
    codec_error_set(error, "a service reports to the node of its own host");
    return is_own ? CONCLAVE_OK : CONCLAVE_UNAUTHORISED;
}

void reports_handle_report(struct rpc_request *request)
{
    struct host_report_params params = {.time = 0};
    struct codec_error error = {.text = ""};
    uint64_t host = 0;
    enum conclave_code rv = check_report(request, &params, &host, &error);
    /* A gateway whose own node is down still serves members, and tries to report to the others. */
    if (host != 0 && slice_is_text(params.service, "gateway")) {
        request->rpc->operations->gateway_reported(request->rpc->replica);
    }
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, error.text);
        return;
    }
    struct reports_service *service =
        &request->rpc->reports.services[place_of(service_names, params.service)];
    *service = (struct reports_service){.state = state_names[place_of(state_names, params.state)],
                                        .heard_ms = rpc_now_ms(request->rpc),
                                        .time_ms = params.time == SCHEMA_ABSENT ? 0 : params.time,
                                        .detail_size = params.detail.size};
    if (params.detail.size > 0) {
        memcpy(service->detail, params.detail.data, params.detail.size);
    }
    struct buffer *answer = answer_start(request);
    codec_write_map(answer, 1);
    codec_write_text(answer, "node");
    codec_write_u64(answer, host);
    answer_finish(request);
}

void reports_handle_list(struct rpc_request *request)
{
    const struct schema_query *schema = schema_find_query(slice_of_text(request->method->name));
    struct host_reports_params params = {.rules = 0};
    struct codec_error error = {.text = ""};
    enum conclave_code code =
        schema_decode(schema->fields(), request->params, false, &params, &error);
    if (code != CONCLAVE_OK) {
        answer_refuse_code(request, code, error.text);
        return;
    }
    note_trustee_version(request, params.rules);
    struct buffer *answer = answer_start(request);
    codec_write_map(answer, 1);
    write_services(request->rpc, answer, true);
    answer_finish(request);
}
