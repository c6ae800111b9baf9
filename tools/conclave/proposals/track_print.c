/* See track_print.h. */
#include "proposals/track_print.h"

#include <stdio.h>

#include "frame/own_clock.h"
#include "common/json/convert.h"
#include "proposals/track_text.h"

void track_print_field(struct cli *cli, const json_t *proposal)
{
    const json_t *step = json_object_get(proposal, "step");
    char text[TRACK_TEXT_BYTES];
    if (!json_is_object(step)) {
        return;
    }
    (void)snprintf(text, sizeof text, "%s, step %s of %s", convert_text(proposal, "track"),
                   convert_text(step, "number"), convert_text(step, "of"));
    output_field(&cli->output, "track", text);
    track_step_sentence(step, own_clock_cluster_ms(cli), text);
    output_field(&cli->output, "step", text);
    if (convert_text(step, "stuck")[0] != '\0') {
        (void)snprintf(text, sizeof text, "conclave proposal move %s --to %s --why TEXT",
                       convert_text(proposal, "id"), convert_text(step, "name"));
        output_field(&cli->output, "", text);
    }
}

void track_print_cell(struct cli *cli, struct output_table *table, const json_t *proposal)
{
    const json_t *step = json_object_get(proposal, "step");
    char text[TRACK_TEXT_BYTES] = "";
    if (json_is_object(step)) {
        track_step_sentence(step, own_clock_cluster_ms(cli), text);
    }
    output_table_cell(table, text);
}
