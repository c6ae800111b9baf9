/* Writes minutes as Markdown and as HTML. Every text is escaped, because members wrote parts
 * of most of them. See minutes.h. */
#include <string.h>

#include "client/report/layout/escape.h"
#include "client/report/layout/formatted.h"
#include "client/report/minutes/minutes.h"
#include "client/words/words.h"

/* The markup before and after a text, or around a list of them. */
struct markup {
    const char *before, *after;
};

/* The markup of a list of texts. Each text is escaped, and stands inside `each`. */
struct list_markup {
    struct markup around, each;
    bool is_numbered; /* each text is preceded by its number */
};

/* Markdown or HTML. The same functions write both, so their contents cannot differ. */
struct format {
    void (*escape)(struct buffer *out, const char *text);
    struct markup kind, title, record, section, heading, paragraph, foot;
    struct markup motion, motion_title, entries, entry, clock, entry_text, label, result;
    struct list_markup facts, names, topics, lines, entry_lines, signers;
};

static const struct format markdown = {
    .escape = escape_markdown,
    .kind = {"# ", ": "},
    .title = {"", "\n"},
    .record = {"\n# ", "\n"},
    .heading = {"\n## ", "\n"},
    .paragraph = {"\n", "\n"},
    .foot = {"\n---\n\n", "\n"},
    .motion_title = {"\n### ", "\n"},
    .entry = {"\n- ", ""},
    .clock = {"**", "** "},
    .entry_text = {"", "\n"},
    .label = {"\n  ", "\n"},
    .result = {"\n**", "**\n"},
    .facts = {{"\n", ""}, {"- ", "\n"}},
    .names = {{"\n", ""}, {"- ", "\n"}},
    .topics = {{"\n", ""}, {". ", "\n"}, true},
    .lines = {{"", ""}, {"\n", "\n"}},
    .entry_lines = {{"\n", ""}, {"  - ", "\n"}},
    .signers = {{"", ""}, {"\n", ": ______________________________\n"}},
};

static const struct format html = {
    .escape = escape_html,
    .kind = {"<p class=\"kind\">", "</p>\n"},
    .title = {"<h1 dir=\"auto\">", "</h1>\n"},
    .record = {"<h2 class=\"record\">", "</h2>\n"},
    .section = {"<section>\n", "</section>\n"},
    .heading = {"<h2>", "</h2>\n"},
    .paragraph = {"<p>", "</p>\n"},
    .foot = {"<p class=\"foot\">", "</p>\n"},
    .motion = {"<article>\n", "</article>\n"},
    .motion_title = {"<h3><bdi>", "</bdi></h3>\n"},
    .entries = {"<ul class=\"entries\">\n", "</ul>\n"},
    .entry = {"<li>", "</li>\n"},
    .clock = {"<span class=\"clock\">", "</span>"},
    .entry_text = {"<p class=\"what\">", "</p>"},
    .label = {"<p class=\"detail\">", "</p>"},
    .result = {"<p class=\"result\">", "</p>\n"},
    .facts = {{"<ul class=\"facts\">\n", "</ul>\n"}, {"<li><bdi>", "</bdi></li>\n"}},
    .names = {{"<ul class=\"names\">\n", "</ul>\n"}, {"<li><bdi>", "</bdi></li>\n"}},
    .topics = {{"<ol>\n", "</ol>\n"}, {"<li><bdi>", "</bdi></li>\n"}},
    .lines = {{"", ""}, {"<p>", "</p>\n"}},
    .entry_lines = {{"", ""}, {"<p class=\"detail\">", "</p>"}},
    .signers = {{"<ul class=\"signers\">\n", "</ul>\n"}, {"<li>", "</li>\n"}},
};

static const char style[] =
    "body{margin:0 auto;max-width:44rem;padding:2.5rem 1.25rem;background:#fff;color:#1c2330;"
    "font:1rem/1.45 Charter,\"Bitstream Charter\",Georgia,serif;overflow-wrap:anywhere}\n"
    "h1{font-size:2rem;line-height:1.2;margin:0 0 .5rem}\n"
    "h2{font-size:1.25rem;margin:1.75rem 0 .5rem;border-bottom:1px solid #8290a2}\n"
    "h3{font-size:1.0625rem;margin:1.25rem 0 .25rem}\n"
    "section{counter-reset:motion}article h3::before{counter-increment:motion;"
    "content:counter(motion) \". \"}\n"
    "p{margin:0 0 .25rem}ul{list-style:none;margin:0;padding:0}ol{margin:0}\n"
    ".kind{font-weight:600}.kind,.facts,.clock,.detail,.foot{color:#49525f}\n"
    ".record{font-size:1.5rem;border:0}\n"
    ".names{columns:13rem}.names li{break-inside:avoid}\n"
    /* A time hangs in the margin. A whole date is wider, so the text runs on after it. */
    ".entries>li{display:flow-root;padding-inline-start:3.5rem;margin:.5rem 0}\n"
    ".clock{float:inline-start;margin-inline:-3.5rem .5rem;font-variant-numeric:tabular-nums}\n"
    ".signers{display:flex;gap:2rem;padding-top:4rem;break-inside:avoid;font-size:.875rem}"
    ".signers li{flex:1;border-top:1px solid}\n"
    ".detail,.foot{font-size:.875rem}.detail{margin:0}.result{font-weight:700}\n"
    ".foot{margin-top:2rem;padding-top:.5rem;border-top:1px solid #8290a2}\n"
    "@page{margin:20mm;@bottom-center{content:counter(page) \" / \" counter(pages);"
    "font:9pt Georgia,serif}}\n"
    "@media print{html{font-size:10.5pt}body{padding:0;max-width:none}"
    "h2,h3,h3+p{break-after:avoid}.entries li{break-inside:avoid}.result{break-before:avoid}}\n";

struct writer {
    const struct format *format;
    struct buffer *out;
};

static void put(const struct writer *writer, const char *markup)
{
    if (markup != NULL) {
        buffer_append(writer->out, markup, strlen(markup));
    }
}

/* Writes the text at `path`, unless it is empty. */
static void put_field(const struct writer *writer, struct markup markup, struct answer from,
                      const char *path)
{
    if (answer_text(from, path)[0] != '\0') {
        put(writer, markup.before);
        writer->format->escape(writer->out, answer_text(from, path));
        put(writer, markup.after);
    }
}

/* Writes the list of texts at `path`, unless it is empty. */
static void put_list(const struct writer *writer, const struct list_markup *markup,
                     struct answer from, const char *path)
{
    if (answer_count(from, path) == 0) {
        return;
    }
    put(writer, markup->around.before);
    answer_foreach (text, from, path) {
        put(writer, markup->is_numbered ? scope_number(text.scope, text_index + 1) : "");
        put_field(writer, markup->each, text, "");
    }
    put(writer, markup->around.after);
}

/* Writes a signed text. In Markdown, `indent` keeps it inside an item of a list. */
static void put_signed(const struct writer *writer, const char *text,
                       enum formatted_headings headings, const char *indent)
{
    if (text[0] == '\0') {
        return;
    }
    if (writer->format == &html) {
        formatted_write(writer->out, text, headings);
    } else {
        put(writer, "\n");
        escape_quote(writer->out, text, indent);
    }
}

/* Writes the lines at `path` of an entry, below their label if they have one. They are not
 * formatted, because a passage may begin or end inside a table or a span. */
static void put_quote(const struct writer *writer, struct answer entry, const char *path,
                      const char *label)
{
    const char *text = words_list_join(answer_at(entry, path), "\n");
    if (text[0] == '\0') {
        return;
    }
    put_field(writer, writer->format->label, entry, label);
    if (writer->format == &html) {
        formatted_write_plain(writer->out, text);
    } else {
        put_signed(writer, text, FORMATTED_BOLD_LINES, "  ");
    }
}

static void put_entries(const struct writer *writer, struct answer from)
{
    const struct format *format = writer->format;
    if (answer_count(from, "entries") == 0) {
        return;
    }
    put(writer, format->entries.before);
    answer_foreach (entry, from, "entries") {
        put(writer, format->entry.before);
        put_field(writer, format->clock, entry, "clock");
        put_field(writer, format->entry_text, entry, "text");
        put_quote(writer, entry, "struck", "struck_label");
        put_quote(writer, entry, "quote", "quote_label");
        put_signed(writer, answer_text(entry, "wording"), FORMATTED_BOLD_LINES, "  ");
        put_list(writer, &format->entry_lines, entry, "lines");
        put(writer, format->entry.after);
    }
    put(writer, format->entries.after);
}

static void put_motion(const struct writer *writer, struct answer motion)
{
    const struct format *format = writer->format;
    put(writer, format->motion.before);
    put_field(writer, format->motion_title, motion, "title");
    put_field(writer, format->paragraph, motion, "movers");
    put_field(writer, format->paragraph, motion, "wording_label");
    put_signed(writer, answer_text(motion, "wording"), FORMATTED_BOLD_LINES, "");
    put_list(writer, &format->lines, motion, "lines");
    put_entries(writer, motion);
    put_field(writer, format->result, motion, "result");
    put(writer, format->motion.after);
}

static void put_minutes(const struct writer *writer, struct answer minutes)
{
    const struct format *format = writer->format;
    put_field(writer, format->kind, minutes, "kind");
    put_field(writer, format->title, minutes, "title");
    put_list(writer, &format->facts, minutes, "facts");
    if (answer_has(minutes, "written")) {
        put_signed(writer, answer_text(minutes, "written.text"), FORMATTED_HEADINGS, "");
        put_field(writer, format->paragraph, minutes, "written.signature");
        put_field(writer, format->record, minutes, "record");
    }
    answer_foreach (section, minutes, "sections") {
        put(writer, format->section.before);
        put_field(writer, format->heading, section, "heading");
        put_field(writer, format->paragraph, section, "text");
        put_list(writer, &format->names, section, "names");
        put_list(writer, &format->topics, section, "topics");
        answer_foreach (motion, section, "motions") {
            put_motion(writer, motion);
        }
        put_entries(writer, section);
        put(writer, format->section.after);
    }
    put_list(writer, &format->signers, minutes, "signers");
    put_field(writer, format->foot, minutes, "foot");
}

void meeting_minutes_write_markdown(struct answer minutes, struct buffer *buffer)
{
    put_minutes(&(struct writer){&markdown, buffer}, minutes);
}

void meeting_minutes_write_html(struct answer minutes, struct buffer *buffer)
{
    const struct writer writer = {&html, buffer};
    put_field(&writer, (struct markup){"<!DOCTYPE html>\n<html lang=\"", "\" dir=\"auto\">\n"},
              minutes, "language");
    put(&writer, "<head>\n<meta charset=\"utf-8\">\n"
                 "<meta http-equiv=\"Content-Security-Policy\" "
                 "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
                 "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    put_field(&writer, (struct markup){"<title>", ": "}, minutes, "kind");
    put_field(&writer, (struct markup){"", "</title>\n<style>\n"}, minutes, "title");
    put(&writer, style);
    put(&writer, formatted_style);
    put(&writer, "</style>\n</head>\n<body>\n<main>\n");
    put_minutes(&writer, minutes);
    put(&writer, "</main>\n</body>\n</html>\n");
}
