/* See sections.h. */
#include "client/report/rationales/sections.h"

struct heading {
    size_t start, end;
};

static bool is_free(const struct heading *headings, size_t count, size_t start, size_t end)
{
    for (size_t i = 0; i < count; i++) {
        if (start < headings[i].end && end > headings[i].start) {
            return false;
        }
    }
    return true;
}

/* Returns whether there are only spaces and Markdown characters before `at` on its line. */
static bool begins_line(struct slice text, size_t at)
{
    while (at > 0 && strchr(" \t#*_->", text.data[at - 1]) != NULL && text.data[at - 1] != '\0') {
        at--;
    }
    return at == 0 || text.data[at - 1] == '\n';
}

/* Finds a heading with this title that does not overlap the other headings. Prefers one at the
 * beginning of a line. Returns false if there is none. */
static bool find_heading(struct slice text, struct slice title, const struct heading *headings,
                         size_t count, struct heading *found)
{
    bool any = false;
    const uint8_t *place = text.data;
    const uint8_t *end = text.data + text.size;
    while ((place = memmem(place, (size_t)(end - place), title.data, title.size)) != NULL) {
        size_t start = (size_t)(place - text.data);
        if (is_free(headings, count, start, start + title.size)) {
            bool is_line = begins_line(text, start);
            if (is_line || !any) {
                *found = (struct heading){start, start + title.size};
                any = true;
            }
            if (is_line) {
                return true;
            }
        }
        place += title.size;
    }
    return any;
}

/* Sorts the titles by length, the longest first, so that the title "Cost" is not found in the
 * heading "Cost of delay". */
static size_t sort_titles(const struct quality_question *question,
                          struct slice titles[LIMIT_SECTIONS])
{
    size_t count = 0;
    for (size_t i = 0; i < question->section_count && count < LIMIT_SECTIONS; i++) {
        size_t at = count;
        if (question->sections[i].size == 0) {
            continue;
        }
        for (; at > 0 && titles[at - 1].size < question->sections[i].size; at--) {
            titles[at] = titles[at - 1];
        }
        titles[at] = question->sections[i];
        count++;
    }
    return count;
}

static void sort_headings(struct heading *headings, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        struct heading heading = headings[i];
        size_t at = i;
        for (; at > 0 && headings[at - 1].start > heading.start; at--) {
            headings[at] = headings[at - 1];
        }
        headings[at] = heading;
    }
}

void sections_split(const struct quality_question *question, struct slice text,
                    struct sections *sections)
{
    ASSERT(question != NULL && sections != NULL);
    struct slice titles[LIMIT_SECTIONS];
    struct heading headings[LIMIT_SECTIONS] = {{0}};
    size_t title_count = sort_titles(question, titles);
    size_t count = 0;
    sections->missing = 0;
    for (size_t i = 0; i < title_count; i++) {
        if (text.size > 0 && find_heading(text, titles[i], headings, count, &headings[count])) {
            count++;
        } else if (text.size == 0 ||
                   memmem(text.data, text.size, titles[i].data, titles[i].size) == NULL) {
            sections->missing++;
        }
    }
    sort_headings(headings, count);
    for (size_t i = 0; i <= count; i++) {
        size_t start = i == 0 ? 0 : headings[i - 1].end;
        size_t end = i == count ? text.size : headings[i].start;
        sections->parts[i] = slice_of(text.data + start, end - start);
    }
    sections->count = count + 1;
}
