/* The queries text.find and text.original (docs/guides/TAKING_DOWN.md).
 *
 * They first read the log, because only it has every text: earlier versions, replaced ballots and
 * refused commands. There `next` is a number: index x LIMIT_BATCH_COMMANDS + position. Then they
 * run the readers' search, which also finds words that are spread over the texts of one object. */
#include <inttypes.h>
#include <stdio.h>

#include "common/schema/search.h"
#include "governance/query/query_search.h"
#include "governance/state/replies.h"
#include "governance/text/withheld.h"

/* Reading an entry, and opening a sealed ballot, cost as much as searching this many bytes. */
#define ENTRY_WORK  256u
#define UNSEAL_WORK 8192u

struct finding {
    const struct query *query;
    struct text_find_params params;
    struct match match;
    struct page page;
    uint64_t place; /* of the current command */
    struct buffer command;
    struct envelope envelope;
    uint32_t withholding; /* that masks the command in log.read, or 0 */
};

/* Returns whether a withholding for the member `of` covers the text. Titles are not covered,
 * because polls, events and to-do items copy them without their author. */
static bool belongs(const struct finding *finding, const struct texts_place *place)
{
    struct slice kind = finding->envelope.kind;
    struct slice member = finding->envelope.author;
    if (strcmp(place->field, "name") == 0 || strcmp(place->field, "device") == 0) {
        const msgpack_object *id = texts_field(place->map, "id");
        return slice_equal(id == NULL ? member : texts_bytes(id), finding->params.of);
    }
    return slice_equal(member, finding->params.of) &&
           (slice_is_text(kind, "comment.add") || slice_is_text(kind, "comment.edit") ||
            slice_is_text(kind, "ballot.cast") || slice_is_text(kind, "proposal.review"));
}

static enum conclave_code visit(void *context, msgpack_object *value,
                                const struct texts_place *place)
{
    struct finding *finding = context;
    bool is_file = value->type != MSGPACK_OBJECT_STR;
    bool withheld = finding->withholding != 0; /* a masked command loses all its files */
    if (finding->query->withholds && !is_file) {
        TRY(withheld_at(finding->query->transaction, texts_bytes(value), finding->envelope.author,
                        place, &withheld));
    }
    if (!withheld && strcmp(place->field, "digests") != 0 &&
        (finding->params.of.size == 0 || belongs(finding, place))) {
        (void)match_add_shown(&finding->match, texts_bytes(value), place->field, is_file);
    }
    return CONCLAVE_OK;
}

static enum conclave_code search_envelope(struct finding *finding, bool accepted)
{
    const struct envelope *envelope = &finding->envelope;
    struct kv_transaction *transaction = finding->query->transaction;
    bool is_hidden = withheld_find_box(envelope) != NULL;
    finding->match.work += is_hidden ? UNSEAL_WORK : 0;
    if (finding->query->withholds) {
        TRY(withheld_from_command(transaction, buffer_slice(&finding->command), accepted,
                                  &finding->withholding, NULL));
    }
    if (accepted) {
        TRY(texts_of_command(envelope->kind, envelope->body, visit, finding));
    } else if (finding->withholding != 0) {
        return CONCLAVE_OK;
    } else if (finding->params.of.size == 0 || slice_equal(envelope->author, finding->params.of)) {
        (void)match_add_shown(&finding->match, envelope->bytes, "", true);
    }
    return is_hidden ? withheld_visit_sealed(transaction, envelope, visit, finding) : CONCLAVE_OK;
}

/* Packs the current command as the page's next item, if one of its texts has all words. */
static enum conclave_code search_command(struct finding *finding, bool accepted)
{
    const struct machine_log *log = finding->query->log;
    uint64_t index = finding->place / LIMIT_BATCH_COMMANDS;
    struct codec_error error;
    buffer_clear(&finding->command);
    enum conclave_code code = log->read_command(
        log->context, index, (uint32_t)(finding->place % LIMIT_BATCH_COMMANDS), &finding->command);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK
                                          : code; /* internal commands have codes too */
    }
    match_begin(&finding->match);
    finding->match.work += finding->command.size;
    code = envelope_decode(&finding->envelope, buffer_slice(&finding->command), &error);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_OK; /* it has no texts */
    }
    code = search_envelope(finding, accepted);
    if (finding->match.hits_have_all) {
        match_write_hits(&finding->match, index, finding->envelope.author, finding->envelope.kind,
                         &finding->page.item);
    }
    envelope_close(&finding->envelope);
    return code == CONCLAVE_OK ? match_status(&finding->match) : code;
}

/* Searches the rest of the current entry, or ends the page within it. */
static enum conclave_code search_entry(struct finding *finding)
{
    struct page *page = &finding->page;
    uint64_t index = finding->place / LIMIT_BATCH_COMMANDS;
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    uint32_t count = 0;
    enum conclave_code code =
        batch_codes(finding->query->transaction, index, codes, LIMIT_BATCH_COMMANDS, &count);
    finding->match.work += ENTRY_WORK;
    for (uint64_t i = finding->place % LIMIT_BATCH_COMMANDS; code == CONCLAVE_OK && i < count;
         i++, finding->place++) {
        if (match_is_spent(&finding->match) || page_full(page)) {
            return CONCLAVE_OK;
        }
        TRY(search_command(finding, codes[i] == CONCLAVE_OK));
        TRY(page->item.status);
        if (page->item.size > 0 && !page_claim_item(page)) {
            return CONCLAVE_OK;
        }
    }
    finding->place = (index + 1) * LIMIT_BATCH_COMMANDS;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code search_log(struct finding *finding)
{
    const struct query *query = finding->query;
    const struct text_find_params *params = &finding->params;
    struct page *page = &finding->page;
    uint64_t last = params->entry > 0 ? params->entry : query->applied_index;
    uint64_t end =
        query->log == NULL || last > query->applied_index ? 0 : (last + 1) * LIMIT_BATCH_COMMANDS;
    char next[sizeof "18446744073709551615"];
    finding->place = end == 0 ? 0 : params->entry * LIMIT_BATCH_COMMANDS;
    TRY(query_read_after(query, params->after, end, &finding->place));
    while (finding->place < end && !page->more && !match_is_spent(&finding->match)) {
        TRY(search_entry(finding));
    }
    (void)snprintf(next, sizeof next, "%" PRIu64, finding->place);
    page->more = finding->place < end ||
                 (params->q.size > 0 && params->entry == 0 && params->of.size == 0);
    if (page->more) {
        page->next = slice_of_text(finding->place < end ? next : SEARCH_START);
    }
    enum conclave_code code = page_finish(page, query);
    page->next = slice_of("", 0);
    return code;
}

enum conclave_code query_text_find(const struct query *query)
{
    struct finding finding = {.query = query};
    const struct text_find_params *params = &finding.params;
    TRY(query_decode(query, &finding.params));
    buffer_init(&finding.command, LIMIT_FRAME_BYTES);
    page_open(&finding.page, params->limit);
    enum conclave_code code = match_open_hits(&finding.match, query, params->q, params->exact);
    if (code == CONCLAVE_OK) {
        bool is_in_log = params->after.size == 0 || params->after.data[0] <= '9';
        code = is_in_log ? search_log(&finding)
                         : search_objects(&finding.match, params->after, params->limit);
    }
    match_close(&finding.match);
    page_close(&finding.page);
    buffer_close(&finding.command);
    return code;
}

enum conclave_code query_text_original(const struct query *query)
{
    struct query unfiltered = *query;
    unfiltered.withholds = false;
    return query_text_find(&unfiltered);
}
