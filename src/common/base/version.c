/* See version.h. */
#include "common/base/version.h"

const char version_number[] = CONCLAVE_VERSION;
const char version_commit[] = CONCLAVE_COMMIT;
const char version_user_agent[] = "conclave/" CONCLAVE_VERSION;
const char version_metric_label[] = "version=\"" CONCLAVE_VERSION "\"";
