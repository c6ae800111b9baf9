/* Functions that the queries of all areas share (query_*.c).
 *
 * A query function reads its parameters and appends the pairs of its answer. The caller opens and
 * closes the map around them. If the function refuses the query (UNKNOWN_*, NOT_FOUND,
 * BAD_REQUEST), it sets `error`, and the caller drops the partial answer.
 */
#ifndef GOVERNANCE_QUERY_H
#define GOVERNANCE_QUERY_H

#include "common/codec/writer.h"
#include "governance/state/context.h"
#include "governance/tally/contest.h"

struct query {
    const struct schema_query *schema; /* the schema of the query's parameters and items */
    struct kv_transaction *transaction;
    const struct machine_log *log; /* NULL: texts that only the log stores are answered as nil */
    const msgpack_object *params;
    uint64_t applied_index;
    struct slice digest;
    struct buffer *answer;
    struct codec_map *map; /* the open map in `answer` */
    struct codec_error *error;
    bool withholds;               /* the answer will be filtered (text/withheld.h) */
    enum contest_wording wording; /* of the texts that explain a count */
};

/* Reads the parameters into the struct of the query's description, such as `struct
 * policy_get_params`. A missing number is 0, and a missing text has no data. Ignores unknown
 * parameters. Returns BAD_REQUEST if a required parameter is missing, or a parameter has the wrong
 * type or is out of range. */
enum conclave_code query_decode(const struct query *query, void *params) MUST_USE;

enum conclave_code query_refuse(const struct query *query, enum conclave_code code,
                                const char *format, ...) __attribute__((format(printf, 3, 4)))
MUST_USE;

/* Sets `now_ms` to the present log time, which also advances while no commands are decided. */
enum conclave_code query_now(const struct query *query, uint64_t *now_ms) MUST_USE;

/* Write the first pair of the answer: the log index that it reflects. query_begin calls it `index`.
 * query_begin_shape calls it `applied`, for objects that have an `index` of their own. */
void query_begin(const struct query *query);
void query_begin_shape(const struct query *query);

/* Continues a scan after the key that ends with `after`, the parameter of that name. Does nothing
 * if `after` is empty. */
enum conclave_code query_scan_after(const struct query *query, struct scan *scan,
                                    struct slice after) MUST_USE;

/* Reads a number at the start of a text. Returns the number of digits. */
size_t query_read_number(struct slice text, uint32_t *number);

/* Reads the parameter `after` as a number of at most 19 digits, and lowers it to `most`. Leaves
 * `number` unchanged if the parameter is empty. */
enum conclave_code query_read_after(const struct query *query, struct slice after, uint64_t most,
                                    uint64_t *number) MUST_USE;

/* One page of a list. Items are packed and counted here until `limit` or LIMIT_PAGE_BYTES is
 * reached. */
struct page {
    struct buffer items;
    struct buffer item; /* the pairs of the item that is being packed */
    uint32_t count;
    uint32_t limit;
    bool more;
    struct slice next; /* the id after which the next page begins; empty: the last item's */
};

/* Starts a page of at most `limit` items, or of the default number if `limit` is 0. */
void page_open(struct page *page, uint64_t limit);
void page_close(struct page *page);

/* Returns true if the page is full, and then sets `more`. Otherwise clears `page->item` for the
 * next item. */
bool page_full(struct page *page);

/* Adds a map with the pairs in page->item to the page. Returns false if it does not fit; the page
 * is then full. */
bool page_claim_item(struct page *page);

/* Like page_claim_item, if page->item is a complete map. */
bool page_claim_map(struct page *page);

/* Writes the pairs `index`, `items` and `more` of the answer, and `next` if the page has one. */
enum conclave_code page_finish(struct page *page, const struct query *query) MUST_USE;

/* Writes the pairs of one item of a list, or writes nothing to omit the item. The scan has found a
 * key with `value`; `rest` is the key without its prefix. Returning NOT_FOUND means that a record
 * which must exist is missing, so the state is corrupt.
 */
typedef enum conclave_code query_write_item(const struct query *query, void *context,
                                            struct slice rest, struct slice value,
                                            struct buffer *item);

/* Answers a list query with one page of the items that `scan` finds. */
enum conclave_code query_list(const struct query *query, uint64_t limit, struct scan *scan,
                              query_write_item *write, void *context) MUST_USE;

/* Like query_list, for lists that can omit any number of items. `write` puts the id of each item
 * into `seen`. After LIMIT_PAGE_ITEMS omitted items the page ends, and the answer has that id as
 * `next`, so that a query never reads the whole history at once. */
enum conclave_code query_list_matching(const struct query *query, uint64_t limit, struct scan *scan,
                                       query_write_item *write, void *context,
                                       const struct buffer *seen) MUST_USE;

/* Writes the pairs of one item of a list: the fields that the query's schema names. `item` is the
 * struct of these fields, such as `struct poll_waiting_item`. */
void query_put_item(const struct query *query, const void *item, struct buffer *buffer);

/* Write one pair of a map. */
static inline void pair_text(struct buffer *buffer, const char *key, const char *value)
{
    codec_write_text(buffer, key);
    codec_write_text(buffer, value);
}

static inline void pair_string(struct buffer *buffer, const char *key, struct slice value)
{
    codec_write_text(buffer, key);
    codec_write_string(buffer, value);
}

static inline void pair_string_or_nil(struct buffer *buffer, const char *key, struct slice value)
{
    codec_write_text(buffer, key);
    if (value.size > 0) {
        codec_write_string(buffer, value);
    } else {
        codec_write_nil(buffer);
    }
}

static inline void pair_bytes(struct buffer *buffer, const char *key, struct slice value)
{
    codec_write_text(buffer, key);
    codec_write_bytes(buffer, value);
}

static inline void pair_u64(struct buffer *buffer, const char *key, uint64_t value)
{
    codec_write_text(buffer, key);
    codec_write_u64(buffer, value);
}

/* Writes nil for the time 0. */
static inline void pair_time_or_nil(struct buffer *buffer, const char *key, uint64_t time_ms)
{
    codec_write_text(buffer, key);
    if (time_ms == 0) {
        codec_write_nil(buffer);
    } else {
        codec_write_u64(buffer, time_ms);
    }
}

static inline void pair_bool(struct buffer *buffer, const char *key, bool value)
{
    codec_write_text(buffer, key);
    codec_write_bool(buffer, value);
}

static inline void pair_two(struct buffer *buffer, const char *key, uint64_t first, uint64_t second)
{
    codec_write_text(buffer, key);
    codec_write_array(buffer, 2);
    codec_write_u64(buffer, first);
    codec_write_u64(buffer, second);
}

/* Added to the position of an effect, whose command is in the state (EFFECT_COMMAND) and not in the
 * log. */
#define QUERY_EFFECT_POSITION 0x80000000u

/* Reads a command from the log and decodes it. Returns CORRUPT if the log does not have it. `bytes`
 * must be initialised and outlive the envelope. */
enum conclave_code query_command(const struct query *query, uint64_t index, uint32_t position,
                                 struct buffer *bytes, struct envelope *envelope) MUST_USE;

/* Reads a text field of the command at `index` and `position` in the log. `text` points into
 * `bytes`. */
enum conclave_code query_read_logged(const struct query *query, const char *field, uint64_t index,
                                     uint32_t position, struct buffer *bytes, struct slice *text)
    MUST_USE;

/* Writes the pair `key` with a text field of that command, or with nil if the query has no log. */
enum conclave_code query_pair_logged(const struct query *query, struct buffer *buffer,
                                     const char *key, const char *field, uint64_t index,
                                     uint32_t position) MUST_USE;

/* Returns the value of a text key in a map, or NULL. */
const msgpack_object *query_map_value(const msgpack_object *map, const char *key);

#endif
