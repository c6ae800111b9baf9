/* See cluster_json.h. */
#include "client/view/cluster_json.h"

#include <inttypes.h>

#include "client/view/cluster_rules.h"
#include "common/json/convert.h"

json_t *cluster_json(const struct cluster_view *view)
{
    json_t *nodes = json_array();
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        uint64_t lag;
        bool lag_known = cluster_view_lag(view, i, &lag);
        int64_t offset_ms;
        bool clock_known = cluster_view_clock(view, i, &offset_ms);
        json_t *item = json_pack("{s:s, s:s, s:b, s:o, s:o, s:O?, s:o, s:o, s:s?}", "node",
                                 node->node, "address", node->address, "up",
                                 cluster_view_runs(node), "why", convert_text_or_null(node->why),
                                 "lag", lag_known ? json_sprintf("%" PRIu64, lag) : json_null(),
                                 "status", node->status.json, "clock_offset_ms",
                                 clock_known ? json_sprintf("%" PRId64, offset_ms) : json_null(),
                                 "via", convert_text_or_null(node->via), "reported_by",
                                 node->reporter == NULL ? NULL : node->reporter->node);
        (void)json_array_append_new(nodes, item);
    }
    const char *leader = view->leader == SIZE_MAX ? view->told_leader
                                                  : view->nodes[view->leader].node;
    return json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "health", view->health, "up",
                     json_sprintf("%zu", view->up), "of", json_sprintf("%zu", view->node_count),
                     "cluster", convert_text_or_null(view->cluster), "name",
                     convert_text_or_null(view->name), "leader", convert_text_or_null(leader),
                     "rules", cluster_rules_json(view), "nodes", nodes, "may_fail",
                     json_sprintf("%zu", cluster_view_may_fail(view)));
}
