/* Counts every command, ballot and poll at first, and subtracts it again if it turns out to be a
 * repeat (shell/files/repeats.h). See backup_count.h. */
#include "commands/cluster/backup_count.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "proof/backup/backup_source.h"
#include "common/base/bounded_file.h"
#include "shell/files/repeats.h"
#include "common/json/convert.h"

/* The sets in which duplicates are detected (shell/files/repeats.h). */
enum set {
    SET_REQUESTS, /* ids of accepted commands */
    SET_VOTERS,   /* poll and member of each ballot */
    SET_POLLS,
    SET_CLOSED,
    SET_DECIDED
};

/* The value stored with each item of these sets. It records how the item was counted, so that
 * on_repeat can subtract a repeated one. */
struct mark {
    uint8_t set;
    uint8_t kind; /* the command's kind, as an index in backup_counts.kinds */
    bool imported, hidden;
    uint32_t vetoes;
};
static_assert(sizeof(struct mark) == sizeof(uint64_t), "a mark is a value of repeats.h");
static_assert(BACKUP_KINDS_MAX <= UINT8_MAX + 1u, "a mark can name each kind");

struct counting {
    struct backup_counts *counts;
    struct repeats *repeats;
    bool ended;
};

/* --- Repeats --- */

static void add(struct counting *counting, struct mark mark, const char *first, const char *second)
{
    char text[4 * LIMIT_ID_BYTES];
    uint64_t value;
    memcpy(&value, &mark, sizeof value);
    (void)snprintf(text, sizeof text, "%c%s/%s", 'a' + mark.set, first, second);
    repeats_add(counting->repeats, slice_of_text(text), value);
}

static void on_repeat(void *context, uint64_t value)
{
    struct backup_counts *counts = context;
    struct mark mark;
    memcpy(&mark, &value, sizeof mark);
    switch (mark.set) {
    case SET_REQUESTS:
        counts->copies++;
        counts->kinds[mark.kind].accepted--;
        counts->vetoes -= mark.vetoes;
        counts->imported -= mark.imported;
        counts->hidden -= mark.hidden;
        counts->revotes -= strcmp(counts->kinds[mark.kind].name, "ballot.cast") == 0;
        break;
    case SET_VOTERS:
        counts->revotes++;
        break;
    case SET_POLLS:
        counts->polls--;
        break;
    case SET_CLOSED:
        counts->closed--;
        break;
    default:
        counts->decided--;
    }
}

/* --- Commands --- */

/* Returns the index of a kind in counts->kinds, or kind_count if it is not there. */
static size_t find_kind(const struct backup_counts *counts, const char *name)
{
    size_t i = 0;
    while (i < counts->kind_count && strcmp(counts->kinds[i].name, name) != 0) {
        i++;
    }
    return i;
}

/* Returns the index of a kind in counts->kinds, and adds the kind if it is new. */
static uint8_t add_kind(struct backup_counts *counts, const char *name, bool accepted)
{
    /* Refused commands may fill only half of the table, to leave space for valid kinds. */
    size_t room = accepted ? BACKUP_KINDS_MAX - 1 : BACKUP_KINDS_MAX / 2;
    name = name[0] != '\0' && strlen(name) <= LIMIT_ID_BYTES ? name : "(not readable)";
    size_t i = find_kind(counts, name);
    if (i == counts->kind_count && i >= room) {
        name = "(others)";
        i = find_kind(counts, name);
    }
    if (i == counts->kind_count) {
        ASSERT(i < BACKUP_KINDS_MAX);
        (void)snprintf(counts->kinds[i].name, sizeof counts->kinds[i].name, "%s", name);
        counts->kind_count++;
    }
    return (uint8_t)i;
}

static void count_poll(struct counting *counting, const char *poll, bool closed)
{
    counting->counts->polls++;
    add(counting, (struct mark){.set = SET_POLLS}, poll, "");
    if (closed) {
        counting->counts->closed++;
        add(counting, (struct mark){.set = SET_CLOSED}, poll, "");
    }
}

static void count_ballot(struct counting *counting, const json_t *command, struct mark *mark)
{
    const json_t *body = json_object_get(command, "body");
    const json_t *answers = json_object_get(body, "answers");
    mark->imported = json_object_get(body, "imported") != NULL;
    for (size_t i = 0; i < json_array_size(answers); i++) {
        mark->vetoes += convert_bool(json_array_get(answers, i), "veto");
    }
    mark->hidden = json_object_get(body, "hidden") != NULL;
    counting->counts->hidden += mark->hidden;
    counting->counts->imported += mark->imported;
    counting->counts->vetoes += mark->vetoes;
    add(counting, (struct mark){.set = SET_VOTERS}, convert_text(body, "poll"),
        convert_text(command, "author"));
}

static void count_command(struct counting *counting, const json_t *command)
{
    struct backup_counts *counts = counting->counts;
    const char *kind = convert_text(command, "kind");
    const char *id = convert_text(json_object_get(command, "body"), "id");
    bool accepted = strcmp(convert_text(command, "code"), "ok") == 0;
    struct mark mark = {.set = SET_REQUESTS, .kind = add_kind(counts, kind, accepted)};
    counts->commands++;
    counts->leaves++;
    if (!accepted) {
        counts->kinds[mark.kind].refused++;
        counts->refused++;
        return;
    }
    counts->kinds[mark.kind].accepted++;
    if (strcmp(kind, "ballot.cast") == 0) {
        count_ballot(counting, command, &mark);
    } else if (strcmp(kind, "poll.open") == 0) {
        count_poll(counting, id, false);
    } else if (strcmp(kind, "poll.close") == 0 || strcmp(kind, "poll.cancel") == 0) {
        count_poll(counting, id, true);
    }
    add(counting, mark, convert_text(command, "request"), "");
}

/* --- Lines --- */

static void count_entry(struct counting *counting, const json_t *entry)
{
    struct backup_counts *counts = counting->counts;
    const json_t *closes = json_object_get(entry, "closes");
    const json_t *commands = json_object_get(entry, "commands");
    counts->entries++;
    counts->leaves += json_array_size(closes) > 0;
    counts->leaves += json_array_size(json_object_get(entry, "notices")) > 0;
    for (size_t i = 0; i < json_array_size(closes); i++) {
        count_poll(counting, convert_item_text(closes, i), true);
    }
    for (size_t i = 0; i < json_array_size(commands); i++) {
        count_command(counting, json_array_get(commands, i));
    }
}

/* Counts the commands of an entry's line and removes them from the line. Parses one at a time,
 * because all of them together can take a hundred megabytes. Leaves other lines as they are.
 * Returns false if a command is damaged. */
static bool consume_commands(struct counting *counting, char *text, size_t *size)
{
    static const char entry[] = "{\"schema\":\"conclave.entry.v1\"";
    static const char list[] = ",\"commands\":["; /* cannot match inside a JSON string */
    char *start = strncmp(text, entry, sizeof entry - 1) == 0 ? strstr(text, list) : NULL;
    if (start == NULL) {
        return true;
    }
    start += sizeof list - 1;
    const char *end = text + *size;
    const char *at = start;
    while (*at == '{') {
        json_error_t parsed;
        json_t *command =
            json_loadb(at, (size_t)(end - at), JSON_ALLOW_NUL | JSON_DISABLE_EOF_CHECK, &parsed);
        if (command == NULL) {
            return false;
        }
        count_command(counting, command);
        json_decref(command);
        at += parsed.position;
        at += *at == ',';
    }
    memmove(start, at, (size_t)(end - at));
    *size -= (size_t)(at - start);
    return true;
}

static void count_line(struct counting *counting, json_t *line)
{
    struct backup_counts *counts = counting->counts;
    const char *schema = convert_text(line, "schema");
    if (counts->head == NULL) {
        counts->head = json_incref(line);
    } else if (strcmp(schema, "conclave.entry.v1") == 0) {
        count_entry(counting, line);
    } else if (strcmp(schema, "conclave.checkpoint.v1") == 0) {
        counts->signed_leaves = convert_u64(line, "size");
    } else if (strcmp(schema, "conclave.proof.v1") == 0) {
        counts->signed_leaves = convert_u64(line, "from");
    } else if (strcmp(schema, "conclave.decision.v1") == 0) {
        counts->decisions++;
        counts->decided++;
        count_poll(counting, convert_text(line, "poll"), false);
        add(counting, (struct mark){.set = SET_DECIDED}, convert_text(line, "poll"), "");
    } else if (strcmp(schema, "conclave.end.v1") == 0) {
        counting->ended = true;
    }
}

/* Reads a line. Returns false at the end of the file, after an error, and if the line exceeds a
 * limit. */
static bool read_line(struct backup_counts *counts, FILE *file, uint64_t number,
                      struct buffer *bytes)
{
    enum conclave_code code = bounded_file_read_line(file, bytes);
    if (code == CONCLAVE_TOO_LARGE) {
        (void)snprintf(counts->refusal, sizeof counts->refusal, BACKUP_LINE_TOO_LONG);
    } else if (code != CONCLAVE_OK || backup_line_check(buffer_slice(bytes), counts->refusal)) {
        return code == CONCLAVE_OK;
    }
    counts->refused_line = number;
    return false;
}

/* Returns 0, or the errno of reading. */
static int read_lines(struct counting *counting, FILE *file)
{
    struct buffer bytes;
    buffer_init(&bytes, BACKUP_LINE_BYTES_MAX);
    for (uint64_t number = 1; !counting->ended && read_line(counting->counts, file, number, &bytes);
         number++) {
        char *text = (char *)bytes.data;
        size_t size = bytes.size;
        json_t *line = consume_commands(counting, text, &size)
                           ? json_loadb(text, size, JSON_ALLOW_NUL, NULL)
                           : NULL;
        if (line == NULL) {
            break;
        }
        count_line(counting, line);
        json_decref(line);
    }
    int error = ferror(file) ? errno : bytes.status == CONCLAVE_NO_MEMORY ? ENOMEM : 0;
    buffer_close(&bytes);
    return error;
}

/* --- The result --- */

static uint64_t accepted_of(const struct backup_counts *counts, const char *name)
{
    size_t i = find_kind(counts, name);
    return i == counts->kind_count ? 0 : counts->kinds[i].accepted;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct backup_kind *)a)->name, ((const struct backup_kind *)b)->name);
}

int backup_count(FILE *file, struct backup_counts *counts)
{
    ASSERT(file != NULL && counts != NULL);
    memset(counts, 0, sizeof *counts);
    struct counting counting = {.counts = counts,
                                .repeats = repeats_open(REPEATS_IN_MEMORY, on_repeat, counts)};
    if (counting.repeats == NULL) {
        return ENOMEM;
    }
    int read_error = read_lines(&counting, file);
    int error = repeats_finish(counting.repeats);
    repeats_close(counting.repeats);
    /* A hidden poll stays open after its close, so only its decisions show that it has ended. A
     * damaged file may lack them. */
    counts->closed = counting.ended ? counts->decided : counts->closed;
    counts->ballots = accepted_of(counts, "ballot.cast");
    counts->members = accepted_of(counts, "member.admit") + accepted_of(counts, "genesis");
    counts->revoked = accepted_of(counts, "member.revoke");
    qsort(counts->kinds, counts->kind_count, sizeof counts->kinds[0], by_name);
    return read_error != 0 ? read_error : error;
}
