/* See prepare.h. */
#include "node/daemon/prepare.h"

#include "node/daemon/signing_store.h"
#include "node/daemon/storage.h"

enum conclave_code prepare_run(const struct config *config, struct settings_error *error)
{
    ASSERT(config != NULL && error != NULL);
    static struct storage storage; /* static, because it is large */
    TRY(storage_open(config, &storage, error));
    TRY(storage_open_state(&storage, error));
    enum conclave_code code = signing_store_prepare(config, &storage, error);
    enum conclave_code closed = storage_close_clean(&storage);
    if (code == CONCLAVE_OK && closed != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", settings_text(&config->settings, SETTING_DATA_DIR),
                           conclave_code_text(closed));
        code = closed;
    }
    return code;
}
