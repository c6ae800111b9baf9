/* See the header. */
#include "node/daemon/probes.h"

#include <errno.h>
#include <stdio.h>

#include "common/base/logger.h"
#include "common/base/version.h"
#include "node/daemon/data_dir.h"
#include "node/daemon/port_holder.h"
#include "common/net/address.h"

static enum conclave_code refuse(const struct config *config, const union net_address *address,
                                 enum conclave_code code, int error_number,
                                 struct settings_error *error)
{
    const char *text = settings_text(&config->settings, SETTING_HTTP_ADDRESS);
    const char *where = settings_where(&config->settings, SETTING_HTTP_ADDRESS);
    struct data_dir data_dir;
    struct settings_error why;
    if (code != CONCLAVE_BUSY) {
        settings_error_set(error, "%s: http address %s: %s", where, text,
                           code == CONCLAVE_NO_MEMORY ? conclave_code_text(code)
                                                      : net_address_why(address, error_number));
        return code == CONCLAVE_UNAUTHORISED ? CONCLAVE_CONFIG : code;
    }
    /* If this node is already running, report that instead of the port in use. */
    code = data_dir_open(settings_text(&config->settings, SETTING_DATA_DIR), &data_dir, &why);
    if (code == CONCLAVE_BUSY) {
        *error = why;
        return code;
    }
    if (code == CONCLAVE_OK) {
        data_dir_close(&data_dir);
    }
    long pid = port_holder_find(text);
    if (pid != 0) {
        settings_error_set(error, "%s: http address %s: it is in use (by the process with pid %ld)",
                           where, text, pid);
    } else {
        settings_error_set(error, "%s: http address %s: it is in use", where, text);
    }
    return CONCLAVE_BUSY;
}

enum conclave_code probes_open(const struct config *config, struct probes *probes,
                               struct settings_error *error)
{
    ASSERT(config != NULL && probes != NULL && error != NULL);
    const char *text = settings_text(&config->settings, SETTING_HTTP_ADDRESS);
    *probes = (struct probes){.config = config};
    metric_histogram_init(&probes->instruments.sync_us, &metric_scale_us);
    metric_histogram_init(&probes->instruments.write_entries, &metric_scale_count);
    if (text[0] == '\0') {
        return CONCLAVE_OK;
    }
    union net_address address;
    struct codec_error why;
    enum conclave_code code = net_address_parse(text, false, &address, &why);
    ASSERT(code == CONCLAVE_OK); /* the setting was checked when it was read */
    const struct monitoring_config monitoring_config = {
        .address = &address.any,
        .address_bytes = address.any.sa_family == AF_INET ? sizeof address.v4 : sizeof address.v6,
        .version = version_number,
        .data_dir = settings_text(&config->settings, SETTING_DATA_DIR),
        .node_id = config->node_id,
        .clock = &clock_system,
        .instruments = &probes->instruments,
    };
    code = monitoring_server_open(&monitoring_config, &probes->http);
    if (code != CONCLAVE_OK) {
        return refuse(config, &address, code, errno, error);
    }
    LOG_INFO("serving HTTP", FIELD_TEXT("address", text));
    return CONCLAVE_OK;
}

void probes_start(struct probes *probes, const char *step)
{
    ASSERT(probes != NULL && step != NULL);
    if (probes->http != NULL) {
        struct monitoring_view view = {.phase = MONITORING_STARTING};
        (void)snprintf(view.why, sizeof view.why, "%s", step);
        monitoring_server_publish(probes->http, &view);
    }
}

void probes_close(struct probes *probes)
{
    ASSERT(probes != NULL);
    monitoring_server_close(probes->http);
    probes->http = NULL;
}
