/* Not built yet. */
#pragma GCC diagnostic ignored "-Wunused-parameter"
#include "governance/state/query.h"
#include "governance/state/timer.h"
#include "governance/meeting/meeting_adopt.h"
enum conclave_code meetings_adopt(struct machine_context *context, const msgpack_object *meetings,
                                  struct slice *refused)
{
    return CONCLAVE_NOT_FOUND;
}
