/* Collects the candidates and ballots of an election for the readers. See election.h. */
#include "import/election/election.h"

#include <strings.h>

#include "common/codec/utf8.h"
#include "common/json/convert.h"

#define START_BYTES 41u /* size of the start of a long name that a message shows, with the NUL */

void election_init(struct election *election)
{
    *election = (struct election){0};
    bag_init(&election->ballots);
    bag_init(&election->spellings);
}

void election_close(struct election *election)
{
    bag_close(&election->ballots);
    bag_close(&election->spellings);
    json_decref(election->left_out);
    json_decref(election->remarks);
    problems_close(&election->problems);
    scope_clear(&election->scope);
}

/* Returns the size of the white space or control character at the start of the text, or 0. */
static size_t space_size(struct slice text)
{
    if (text.data[0] <= ' ' || text.data[0] == 0x7f) {
        return 1;
    }
    return text.size >= 2 && memcmp(text.data, "\xc2\xa0", 2) == 0 ? 2 : 0; /* no-break space */
}

void election_copy_text(char *to, size_t size, struct slice text)
{
    size_t used = 0;
    bool gap = false;
    while (text.size > 0) {
        size_t space = space_size(text);
        uint32_t code_point;
        size_t step = space > 0 ? space : codec_utf8_decode(text, &code_point);
        if (space == 0 && used + step + (gap ? 1 : 0) >= size) {
            break;
        }
        if (space == 0 && gap) {
            to[used++] = ' ';
        }
        gap = space > 0 && used > 0;
        if (space == 0) {
            memcpy(to + used, text.data, step);
            used += step;
        }
        text = slice_of(text.data + step, text.size - step);
    }
    to[used] = '\0';
}

/* Returns the FNV-1a hash of a name in lower case, without its white space. */
static uint64_t hash_of(struct slice name)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    for (size_t at = 0; at < name.size;) {
        size_t space = space_size(slice_of(name.data + at, name.size - at));
        if (space == 0) {
            hash = (hash ^ slice_lower_case(name.data[at])) * UINT64_C(0x100000001b3);
        }
        at += space == 0 ? 1 : space;
    }
    return hash;
}

bool election_is_without(struct election *election, const char *name)
{
    for (uint32_t i = 0; i < election->without_count; i++) {
        if (strcasecmp(election->without[i], name) == 0) {
            election->without_found[i] = true;
            return true;
        }
    }
    return false;
}

uint32_t election_add_candidate(struct election *election, struct slice name)
{
    if (election->candidate_count == ELECTION_CANDIDATES_MAX) {
        return ELECTION_CANDIDATES_MAX;
    }
    struct election_candidate *candidate = &election->candidates[election->candidate_count];
    candidate->withdrawn = false;
    candidate->hash = hash_of(name);
    election_copy_text(candidate->name, sizeof candidate->name, name);
    return election->candidate_count++;
}

const char *election_text(struct election *election, size_t size, struct slice text)
{
    char *copy = scope_allocate(&election->scope, size, 1);
    if (copy == NULL) {
        return "";
    }
    election_copy_text(copy, size, text);
    return copy;
}

uint32_t election_candidate(struct election *election, struct slice name, bool adds)
{
    const struct bag_item *known = bag_find(&election->spellings, name);
    if (known != NULL) {
        return (uint32_t)known->weight;
    }
    char wanted[LIMIT_TITLE_BYTES + 1];
    election_copy_text(wanted, sizeof wanted, name);
    for (uint32_t i = 0; i < election->candidate_count; i++) {
        if (strcasecmp(election->candidates[i].name, wanted) != 0) {
            continue;
        }
        if (strlen(wanted) > ELECTION_UNCUT_BYTES &&
            election->candidates[i].hash != hash_of(name)) {
            problems_add(&election->problems, 0,
                         "two names that begin with \"%s\" differ only after %u bytes, where names "
                         "are cut: shorten them",
                         election_text(election, START_BYTES, name), LIMIT_TITLE_BYTES);
        }
        bag_add(&election->spellings, name, &(struct bag_item){.weight = i});
        return i;
    }
    return adds ? election_add_candidate(election, name) : ELECTION_CANDIDATES_MAX;
}

bool election_mark(struct election_marks *marks, uint32_t rank, uint32_t candidate)
{
    ASSERT(rank >= 1 && rank <= ELECTION_RANKS_MAX);
    ASSERT(candidate < ELECTION_CANDIDATES_MAX || candidate == ELECTION_OVERVOTE);
    if (marks->count == ELECTION_MARKS_MAX) {
        return false;
    }
    /* Insertion sort by rank, then by candidate. Most files have this order already. */
    uint32_t at = marks->count++;
    while (at > 0 &&
           (marks->items[at - 1].rank > rank ||
            (marks->items[at - 1].rank == rank && marks->items[at - 1].candidate > candidate))) {
        marks->items[at] = marks->items[at - 1];
        at--;
    }
    marks->items[at].rank = (uint16_t)rank;
    marks->items[at].candidate = (uint16_t)candidate;
    return true;
}

void election_add_ballots(struct election *election, struct election_marks *marks, uint64_t weight,
                          struct slice source)
{
    ASSERT(weight <= ELECTION_WEIGHT_MAX);
    if (weight > 0) {
        const struct bag_item item = {.weight = weight, .source = source};
        bag_add(&election->ballots, slice_of(marks->items, marks->count * sizeof marks->items[0]),
                &item);
        election->weight += weight;
    }
    marks->count = 0;
}

void election_ballot(const struct election *election, const struct bag_item *ballot,
                     struct election_marks *marks)
{
    ASSERT(ballot->size <= sizeof marks->items);
    marks->count = ballot->size / (uint32_t)sizeof marks->items[0];
    if (marks->count > 0) {
        memcpy(marks->items, bag_key(&election->ballots, ballot).data, ballot->size);
    }
}

void election_remark(struct election *election, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    json_t *text = json_vsprintf(format, arguments);
    va_end(arguments);
    if (election->remarks == NULL) {
        election->remarks = json_array();
    }
    if (text != NULL && !convert_has_text(election->remarks, json_string_value(text))) {
        (void)json_array_append(election->remarks, text);
    }
    json_decref(text);
}

bool election_has_enough_problems(const struct election *election)
{
    return problems_count(&election->problems) >= ELECTION_PROBLEMS_MAX || election->ballots.failed;
}
