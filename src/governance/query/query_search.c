/* The query text.search (docs/reference/SEMANTICS.md, "Search").
 *
 * There is no index, because it would be part of the replicated state, and so would tie the digest
 * to one Unicode version. The query reads one kind of object after the other, until its page is
 * full or it has done LIMIT_SEARCH_BYTES of work. `next` is the letter of a kind and the place in
 * it, at which the next call goes on. */
#include "governance/query/query_search.h"

#include <inttypes.h>
#include <stdio.h>

#include "common/base/decimal.h"
#include "common/schema/search.h"
#include "governance/discussion/comment.h"
#include "governance/meeting/meeting.h"
#include "governance/member/member.h"
#include "governance/poll/poll_note.h"
#include "governance/proposal/proposal.h"
#include "governance/query/match.h"
#include "governance/state/head.h"

/* Reading a command may read a whole log entry, which costs as much as searching this much. */
#define COMMAND_WORK 4096u
#define PLACE_BYTES  (LIMIT_ID_BYTES + 1u)

static const struct slice NOBODY = {(const uint8_t *)"", 0};

struct search {
    const struct query *query;
    struct match match;
    struct page page;
    struct buffer command; /* the latest one from the log */
    struct buffer excerpt; /* of the current object */
    bool excerpt_fits;     /* `excerpt` has one of the words */
    bool archived;         /* a text could not be read, because it is archived */
    struct slice of; /* the member who wrote or bears the texts of the current object, or empty */
    struct poll *poll;
    char place[PLACE_BYTES]; /* the last object that was searched; "": none of this kind yet */
};

/* --- One object --- */

static void begin(struct search *search, struct slice title, struct slice of)
{
    search->of = of;
    match_begin(&search->match);
    buffer_clear(&search->excerpt);
    search->excerpt_fits = false;
    (void)match_add(&search->match, title, of);
}

/* Searches a text of the object. Its excerpt is from the first text with one of the words, or else
 * from its first text. */
static void add_text(struct search *search, struct slice text)
{
    bool fits = match_add(&search->match, text, search->of);
    bool is_first = search->excerpt.size == 0 && match_is_complete(&search->match);
    if (text.size > 0 && (fits ? !search->excerpt_fits : is_first) &&
        match_may_show(&search->match, text, search->of)) {
        buffer_clear(&search->excerpt);
        match_excerpt(&search->match, text, &search->excerpt);
        search->excerpt_fits = fits;
    }
}

/* Searches the field `body` of a command in the log. */
static enum conclave_code add_logged(struct search *search, uint64_t index, uint32_t position)
{
    struct envelope envelope;
    struct slice text;
    if (search->query->log == NULL) {
        return CONCLAVE_OK;
    }
    search->match.work += COMMAND_WORK;
    enum conclave_code code =
        query_command(search->query, index, position, &search->command, &envelope);
    if (code != CONCLAVE_OK) {
        search->archived |= code == CONCLAVE_ARCHIVED;
        return code == CONCLAVE_ARCHIVED ? CONCLAVE_OK : code;
    }
    const msgpack_object *body = query_map_value(envelope.body, "body");
    if (body != NULL && codec_get_string(body, &text) == CONCLAVE_OK) {
        add_text(search, text);
    } else {
        code = CONCLAVE_CORRUPT;
    }
    envelope_close(&envelope);
    return code;
}

/* Packs the object as the page's next item if it has all words. `on` is empty unless it is a
 * comment. */
static void finish(struct search *search, const char *kind, struct slice id, struct slice title,
                   struct slice on)
{
    struct buffer *item = &search->page.item;
    if (!match_is_complete(&search->match)) {
        return;
    }
    if (search->match.lists_hits) {
        match_write_hits(&search->match, 0, search->of, slice_of_text(kind), item);
        return;
    }
    pair_text(item, "kind", kind);
    pair_string(item, "id", id);
    pair_string(item, "title", title);
    pair_string(item, "excerpt", buffer_slice(&search->excerpt));
    if (on.size > 0) {
        pair_string(item, "on", on);
    }
}

/* --- The kinds --- */

static enum conclave_code visit_member(struct search *search, struct slice id)
{
    struct member member = {0};
    uint32_t number;
    bool key_ended;
    TRY(member_find(search->query->transaction, id, &number, &key_ended));
    TRY(member_load(search->query->transaction, number, &member));
    if (member.status != MEMBER_TRUSTEE) {
        begin(search, member.name, id);
        finish(search, "member", id, member.name, slice_of("", 0));
    }
    return CONCLAVE_OK;
}

static enum conclave_code visit_proposal(struct search *search, struct slice id)
{
    struct kv_transaction *transaction = search->query->transaction;
    struct proposal proposal;
    struct proposal_revision revision;
    TRY(proposal_load(transaction, id, &proposal));
    TRY(proposal_revision_load(transaction, proposal.number, proposal.revision, &revision));
    begin(search, proposal.title, NOBODY);
    match_add_id(&search->match, id);
    (void)match_add(&search->match, proposal.category, NOBODY);
    enum conclave_code code = CONCLAVE_OK;
    if (revision.author.size > 0) { /* an election has no text */
        code = add_logged(search, revision.body_index, revision.body_position);
    }
    finish(search, "proposal", id, proposal.title, slice_of("", 0));
    return code;
}

static enum conclave_code visit_meeting(struct search *search, struct slice id)
{
    struct meeting meeting;
    struct codec_tree agenda;
    enum conclave_code code = meeting_load(search->query->transaction, id, &meeting);
    if (code == CONCLAVE_OK) {
        code = codec_parse(&agenda, meeting.agenda);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_BAD_REQUEST ? CONCLAVE_CORRUPT : code;
    }
    begin(search, meeting.title, NOBODY);
    for (uint32_t i = 0; agenda.root.type == MSGPACK_OBJECT_ARRAY && i < agenda.root.via.array.size;
         i++) {
        struct slice topic;
        if (codec_get_string(&agenda.root.via.array.ptr[i], &topic) == CONCLAVE_OK) {
            add_text(search, topic);
        }
    }
    add_text(search, meeting.place);
    finish(search, "meeting", id, meeting.title, slice_of("", 0));
    codec_tree_close(&agenda);
    return CONCLAVE_OK;
}

static enum conclave_code add_note(struct search *search, enum poll_note_kind kind, uint32_t item)
{
    struct poll_note note;
    enum conclave_code code =
        poll_note_load(search->query->transaction, search->poll->number, kind, item, &note);
    add_text(search, note.text);
    return code;
}

/* Searches the options of a question, and the latest statement of its outcome. */
static enum conclave_code add_question(struct search *search, uint32_t index)
{
    const struct poll *poll = search->poll;
    const struct poll_question *question = &poll->questions[index];
    uint32_t count;
    TRY(poll_statement_count(search->query->transaction, poll->number, index, &count));
    if (count > 0) {
        TRY(add_note(search, NOTE_STATEMENT, poll_statement_item(index, count - 1)));
    }
    for (uint32_t i = 0; i < question->option_count; i++) {
        add_text(search, poll_options(poll, question)[i].title);
        TRY(add_note(search, NOTE_OPTION, question->first_option + i));
    }
    return CONCLAVE_OK;
}

/* Searches a poll that has no decisions: it is open or was cancelled. */
static enum conclave_code visit_undecided(struct search *search)
{
    const struct poll *poll = search->poll;
    begin(search, poll->title, NOBODY);
    enum conclave_code code = add_note(search, NOTE_DESCRIPTION, 0);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < poll->question_count; i++) {
        if (!slice_equal(poll->questions[i].title, poll->title)) {
            add_text(search, poll->questions[i].title);
        }
        code = add_question(search, i);
    }
    finish(search, "poll", poll->id, poll->title, slice_of("", 0));
    return code;
}

static enum conclave_code visit_decision(struct search *search, uint32_t index)
{
    const struct poll *poll = search->poll;
    const struct poll_question *question = &poll->questions[index];
    char id[2 * LIMIT_ID_BYTES + 2];
    (void)snprintf(id, sizeof id, "%.*s/%.*s", TEXT_ARGUMENTS(poll->id),
                   TEXT_ARGUMENTS(question->id));
    begin(search, question->title, NOBODY);
    (void)match_add(&search->match, poll->title, NOBODY);
    enum conclave_code code = add_question(search, index);
    if (code == CONCLAVE_OK) {
        code = add_note(search, NOTE_DESCRIPTION, 0);
    }
    finish(search, "decision", slice_of_text(id), question->title, slice_of("", 0));
    return code;
}

/* Searches the object before `*place`, and moves there. Poll N has the places from
 * (N - 1) x LIMIT_QUESTIONS + 1 on, one for each of its decisions, the last question first. */
static enum conclave_code visit_poll(struct search *search, uint64_t *place)
{
    struct poll *poll = search->poll;
    uint64_t first = (*place - 2) / LIMIT_QUESTIONS * LIMIT_QUESTIONS + 1;
    uint32_t number = (uint32_t)(first / LIMIT_QUESTIONS + 1);
    if (!poll->held || poll->number != number) {
        TRY(poll_load(search->query->transaction, number, poll));
        search->match.work += poll->bytes.size + poll->contest_count * COMMAND_WORK / 4;
    }
    uint64_t count = poll->state == POLL_STATE_CLOSED ? poll->question_count : 1;
    *place = *place - 1 < first + count ? *place - 1 : first + count - 1;
    return poll->state == POLL_STATE_CLOSED
               ? visit_decision(search, (uint32_t)(first + count - 1 - *place))
               : visit_undecided(search);
}

static enum conclave_code last_poll(struct kv_transaction *transaction, uint64_t *place)
{
    struct machine_head head;
    enum conclave_code code = head_load(transaction, &head);
    *place = code == CONCLAVE_OK ? (uint64_t)head.polls * LIMIT_QUESTIONS : 0;
    return code;
}

/* Finds the title of a comment's subject. */
static enum conclave_code find_title(struct search *search, const struct subject *subject,
                                     struct slice *title)
{
    struct kv_transaction *transaction = search->query->transaction;
    struct proposal proposal = {0};
    struct meeting meeting = {0};
    enum conclave_code code;
    if (subject->kind == SUBJECT_PROPOSAL) {
        code = proposal_load(transaction, subject->id, &proposal);
        *title = proposal.title;
    } else if (subject->kind == SUBJECT_MEETING) {
        code = meeting_load(transaction, subject->id, &meeting);
        *title = meeting.title;
    } else {
        const uint8_t *slash = memchr(subject->id.data, '/', subject->id.size);
        size_t size = slash == NULL ? subject->id.size : (size_t)(slash - subject->id.data);
        uint32_t number;
        code = poll_find(transaction, slice_of(subject->id.data, size), &number);
        code = code == CONCLAVE_OK ? poll_load_head(transaction, number, search->poll) : code;
        *title = search->poll->title;
    }
    return code;
}

static enum conclave_code visit_comment(struct search *search, uint64_t *number)
{
    struct comment comment;
    struct slice title;
    char id[sizeof "18446744073709551615"];
    begin(search, slice_of("", 0), NOBODY);
    enum conclave_code code = comment_load(search->query->transaction, --*number, &comment);
    if (code != CONCLAVE_OK || comment.hidden_by.size > 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    search->of = comment.author;
    TRY(add_logged(search, comment.text_index, comment.text_position));
    if (!match_is_complete(&search->match)) {
        return CONCLAVE_OK;
    }
    const struct subject subject = comment_subject(&comment);
    TRY(find_title(search, &subject, &title));
    (void)snprintf(id, sizeof id, "%" PRIu64, *number);
    finish(search, "comment", slice_of_text(id), title, comment.on);
    return CONCLAVE_OK;
}

/* A kind of object is read in the order of its ids, or else by number, the newest first. */
static const struct kind {
    char letter;
    enum key_space ids;
    enum conclave_code (*visit_id)(struct search *search, struct slice id);
    enum conclave_code (*last)(struct kv_transaction *transaction, uint64_t *number);
    enum conclave_code (*visit_before)(struct search *search, uint64_t *number);
} KINDS[] = {
    {.letter = 'p', .ids = KEY_PROPOSAL, .visit_id = visit_proposal},
    {.letter = 'v', .last = last_poll, .visit_before = visit_poll},
    {.letter = 'g', .ids = KEY_MEETING, .visit_id = visit_meeting},
    {.letter = 'm', .ids = KEY_MEMBER_ID, .visit_id = visit_member},
    {.letter = 'c', .last = comment_last, .visit_before = visit_comment},
};

#define KIND_COUNT (sizeof KINDS / sizeof KINDS[0])

/* --- The query --- */

/* Search the object after search->place, and write its place. Set `ended` if there is none. */
static enum conclave_code step_by_id(struct search *search, const struct kind *kind,
                                     char place[PLACE_BYTES], bool *ended)
{
    struct key prefix;
    struct scan scan;
    struct slice id;
    key_begin(&prefix, kind->ids);
    scan_begin(&scan, &prefix);
    enum conclave_code code = query_scan_after(search->query, &scan, slice_of_text(search->place));
    code = code == CONCLAVE_OK ? scan_next(search->query->transaction, &scan, &id, NULL) : code;
    *ended = code == CONCLAVE_NOT_FOUND;
    if (code != CONCLAVE_OK) {
        return *ended ? CONCLAVE_OK : code;
    }
    (void)snprintf(place, PLACE_BYTES, "%.*s", TEXT_ARGUMENTS(id));
    return kind->visit_id(search, id);
}

static enum conclave_code step_by_number(struct search *search, const struct kind *kind,
                                         char place[PLACE_BYTES], bool *ended)
{
    uint64_t last;
    uint64_t number = UINT64_MAX;
    if (search->place[0] != '\0' && !decimal_parse_u64(search->place, &number)) {
        return query_refuse(search->query, CONCLAVE_BAD_REQUEST,
                            "after must be the `next` of a page");
    }
    enum conclave_code code = kind->last(search->query->transaction, &last);
    number = number > last ? last + 1 : number;
    *ended = number <= 1;
    if (code == CONCLAVE_OK && !*ended) {
        code = kind->visit_before(search, &number);
        (void)snprintf(place, PLACE_BYTES, "%" PRIu64, number);
    }
    return code;
}

/* Fills the page, and moves `kind` and search->place to where the next page begins. */
static enum conclave_code fill_page(struct search *search, size_t *kind)
{
    struct page *page = &search->page;
    while (*kind < KIND_COUNT && !match_is_spent(&search->match)) {
        char place[PLACE_BYTES] = "";
        bool ended = false;
        buffer_clear(&page->item);
        enum conclave_code code = KINDS[*kind].visit_id != NULL
                                      ? step_by_id(search, &KINDS[*kind], place, &ended)
                                      : step_by_number(search, &KINDS[*kind], place, &ended);
        code = code == CONCLAVE_OK ? search->excerpt.status : code;
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        bool is_found = page->item.size > 0 || page->item.status != CONCLAVE_OK;
        if (is_found && (page->count == page->limit || !page_claim_item(page))) {
            break;
        }
        *kind += ended;
        memcpy(search->place, place, sizeof place);
    }
    return match_status(&search->match);
}

static enum conclave_code answer(struct search *search, struct slice after)
{
    const struct query *query = search->query;
    size_t kind = 0;
    char next[1 + PLACE_BYTES];
    while (after.size > 0 && kind < KIND_COUNT && after.data[0] != (uint8_t)KINDS[kind].letter) {
        kind++;
    }
    if (kind == KIND_COUNT || after.size > PLACE_BYTES) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "after must be the `next` of a page");
    }
    if (after.size > 0) {
        memcpy(search->place, after.data + 1, after.size - 1);
    }
    TRY(fill_page(search, &kind));
    search->page.more = kind < KIND_COUNT;
    if (search->page.more) {
        (void)snprintf(next, sizeof next, "%c%s", KINDS[kind].letter, search->place);
        search->page.next = slice_of_text(next);
    }
    enum conclave_code code = page_finish(&search->page, query);
    search->page.next = slice_of("", 0);
    if (!search->match.lists_hits) {
        pair_bool(query->answer, "archived", search->archived);
    }
    return code;
}

enum conclave_code search_objects(struct match *match, struct slice after, uint64_t limit)
{
    struct search search = {.query = match->query, .match = *match, .poll = poll_new()};
    buffer_init(&search.command, LIMIT_FRAME_BYTES);
    buffer_init(&search.excerpt, LIMIT_PAGE_BYTES);
    page_open(&search.page, limit);
    enum conclave_code code = search.poll == NULL ? CONCLAVE_NO_MEMORY : answer(&search, after);
    *match = search.match; /* its buffers have grown */
    page_close(&search.page);
    buffer_close(&search.excerpt);
    buffer_close(&search.command);
    poll_free(search.poll);
    return code;
}

enum conclave_code query_text_search(const struct query *query)
{
    struct text_search_params params;
    struct match match;
    TRY(query_decode(query, &params));
    enum conclave_code code = match_open(&match, query, "q", params.q);
    code = code == CONCLAVE_OK ? search_objects(&match, params.after, params.limit) : code;
    match_close(&match);
    return code;
}
