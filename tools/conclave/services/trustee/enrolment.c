/* See enrolment.h. */
#include "services/trustee/enrolment.h"

#include <sodium.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "common/json/convert.h"
#include "shell/files/kept_file.h"
#include "shared/keys/key.h"

#define SUBMIT_MS 2000u

static enum conclave_code submit_lines(struct scope *scope, struct conclave_client *client,
                                       const char *lines)
{
    struct buffer *command = scope_buffer(scope, LIMIT_COMMAND_BYTES);
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK && *lines != '\0' && !scope->failed) {
        struct conclave_bytes reply;
        size_t size = strcspn(lines, "\n");
        buffer_clear(command);
        code = convert_base64_parse(scope_copy(scope, slice_of(lines, size)), command) &&
                       command->size > 0
                   ? conclave_submit_signed(client, command->data, command->size, &reply)
                   : CONCLAVE_CORRUPT;
        lines += size + strspn(lines + size, "\n");
    }
    return scope->failed ? CONCLAVE_NO_MEMORY : code;
}

static void say_what_to_run(struct scope *scope, const struct home *home, const char *why)
{
    const uint8_t *key = home->secrets->key.secret_key + crypto_sign_SEEDBYTES;
    LOG_WARN("the commands from `conclave init` have not added and named this trustee",
             FIELD_TEXT("why", why),
             FIELD_TEXT("add", scope_format(scope, "conclave trustee add %s --public-key %s",
                                            home->id, key_public_text(scope, key))),
             FIELD_TEXT("then", "conclave trustee name ID ID ID..."));
}

bool enrolment_submit(const struct home *home, const char *endpoint)
{
    struct scope scope = {0};
    struct conclave_client *client = NULL;
    struct conclave_failure failure;
    const char *path = scope_format(&scope, "%s/enrolment", home->directory);
    struct buffer *text = scope_buffer(&scope, BOUNDED_FILE_SETTINGS_BYTES);
    enum conclave_code code = scope.failed ? CONCLAVE_NO_MEMORY : kept_file_read(path, text);
    bool done = code == CONCLAVE_NOT_FOUND;
    if (code == CONCLAVE_OK) {
        code = home_open_client(home, endpoint, &client, &failure);
    }
    bool is_silent = false; /* the follower reports why */
    if (code == CONCLAVE_OK) {
        uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
        conclave_set_timeout(client, SUBMIT_MS);
        code = conclave_cluster_id(client, cluster);
        is_silent = code != CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        code = submit_lines(&scope, client, scope_copy(&scope, buffer_slice(text)));
    }
    bool is_temporary =
        is_silent || code == CONCLAVE_UNKNOWN_OUTCOME || code == CONCLAVE_NO_MEMORY ||
        conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE);
    if (code == CONCLAVE_OK || code == CONCLAVE_WRONG_STAGE) { /* or the chair has named others */
        (void)unlink(path); /* if it stays, the commands change nothing at the next start */
    } else if (!done && !is_temporary) {
        const char *why = client == NULL ? "" : conclave_last_failure(client)->message;
        say_what_to_run(&scope, home, why[0] != '\0' ? why : conclave_code_text(code));
    }
    conclave_close(client);
    scope_clear(&scope);
    return !is_temporary;
}
