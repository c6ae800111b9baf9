/* See offline.h. */
#include "node/daemon/offline.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/memory.h"
#include "node/daemon/settings.h"
#include "common/service/settings_file.h"

static enum conclave_code read_configuration(struct offline *offline, const char *word,
                                             struct settings_error *error)
{
    struct settings *settings = memory_allocate_zeroed(1, sizeof *settings);
    if (settings == NULL) {
        settings_error_set(error, "no memory");
        return CONCLAVE_NO_MEMORY;
    }
    settings_begin(settings, &node_settings);
    enum conclave_code code = settings_read_file(word, settings, error);
    if (code == CONCLAVE_OK && !settings->values[SETTING_DATA_DIR].set) {
        settings_error_set(error, "%s: it names no data_dir", word);
        code = CONCLAVE_CONFIG;
    }
    if (code == CONCLAVE_OK) {
        (void)snprintf(offline->path, sizeof offline->path, "%s",
                       settings_text(settings, SETTING_DATA_DIR));
    }
    memory_free(settings);
    return code;
}

enum conclave_code offline_open(struct offline *offline, const char *word,
                                struct settings_error *error)
{
    ASSERT(offline != NULL && word != NULL && error != NULL);
    struct stat information;
    char data[SETTINGS_VALUE_BYTES + 32u];
    if (stat(word, &information) == 0 && S_ISREG(information.st_mode)) {
        TRY(read_configuration(offline, word, error));
    } else if (strlen(word) < sizeof offline->path) {
        (void)snprintf(offline->path, sizeof offline->path, "%s", word);
    } else {
        settings_error_set(error, "%s: the path is too long", word);
        return CONCLAVE_CONFIG;
    }
    (void)snprintf(data, sizeof data, "%s/log/data.mdb", offline->path);
    if (stat(data, &information) != 0) {
        settings_error_set(error,
                           "%s: %s: this is no data directory of a node (it has no log/data.mdb)",
                           offline->path, strerror(errno));
        return CONCLAVE_CONFIG;
    }
    return data_dir_open(offline->path, &offline->directory, error);
}

void offline_close(struct offline *offline)
{
    data_dir_close(&offline->directory);
}
