/* See progress.h. */
#include "shell/terminal/progress.h"

#include <inttypes.h>
#include <limits.h>
#include <string.h>

#include "client/answer/builder.h"

#define BAR_COLUMNS       20u
#define REDRAW_MS         100u
#define ESTIMATE_AFTER_MS 1000u /* earlier estimates of the time left jump too much */
#define ERASE_REST        "\033[K"

/* Returns the figures after the bar: " 42 %  1200 commands, 5s left". */
static const char *figures_text(struct scope *scope, const struct progress *progress, uint64_t done,
                                uint64_t count)
{
    uint64_t total = progress->total;
    uint64_t spent_ms = progress->drawn_ms - progress->begun_ms;
    struct builder text = builder_begin(scope);
    if (progress->items == NULL) {
        return "";
    }
    if (total > 0) {
        builder_format(&text, "%3u %%  ", (unsigned)((unsigned __int128)done * 100u / total));
    }
    builder_format(&text, "%" PRIu64 " %s", count, progress->items);
    if (done > 0 && done < total && spent_ms >= ESTIMATE_AFTER_MS) {
        /* at the average speed so far, rounded up to seconds */
        uint64_t left_ms = (uint64_t)((unsigned __int128)spent_ms * (total - done) / done);
        builder_format(&text, ", %s left", scope_duration(scope, (left_ms + 999u) / 1000u * 1000u));
    }
    return text.text;
}

static void draw(const struct progress *progress, uint64_t done, uint64_t count)
{
    struct output line = *progress->output;
    struct scope scope = {0};
    uint64_t total = progress->total;
    line.file = line.error;
    line.color = line.error_color;
    done = done < total ? done : total; /* a file may grow while it is read */
    const char *figures = figures_text(&scope, progress, done, count);
    /* A line that wraps cannot be overwritten, so leave parts out on a narrow terminal. */
    size_t used = strlen(progress->action) + 3;
    size_t free_columns = line.width == 0 ? INT_MAX : line.width > used ? line.width - used : 0;
    fprintf(line.file, "\r%s  ", progress->action);
    if (total > 0 && strlen(figures) + BAR_COLUMNS + 1 <= free_columns) {
        output_bar(&line, done, total, BAR_COLUMNS, OUTPUT_ACCENT);
    }
    fprintf(line.file, "%.*s" ERASE_REST, (int)free_columns, figures);
    fflush(line.file);
    scope_clear(&scope);
}

void progress_begin(struct progress *progress)
{
    ASSERT(progress != NULL && progress->output != NULL && progress->clock != NULL);
    progress->visible = progress->output->error_terminal && !progress->output->quiet;
    progress->begun_ms = clock_monotonic_ms(progress->clock);
    progress->drawn_ms = progress->begun_ms;
    if (progress->visible) {
        draw(progress, 0, 0);
    }
}

void progress_show(struct progress *progress, uint64_t done, uint64_t count)
{
    if (!progress->visible) {
        return;
    }
    uint64_t now_ms = clock_monotonic_ms(progress->clock);
    if (now_ms - progress->drawn_ms >= REDRAW_MS) {
        progress->drawn_ms = now_ms;
        draw(progress, done, count);
    }
}

void progress_end(struct progress *progress)
{
    if (progress->visible) {
        fputs("\r" ERASE_REST, progress->output->error);
        fflush(progress->output->error);
    }
    progress->visible = false;
}
