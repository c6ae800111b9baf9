/* The query member.count. */
#include "governance/query/member_filter.h"
#include "governance/query/query_member.h"

/* The most members that one call reads, so that it never delays the node for long. With several
 * names, it is the most comparisons of a member with a name. */
#define PAGE_MEMBERS 4096u

#define STATUSES (MEMBER_TRUSTEE + 1)
#define KINDS    (MEMBER_SERVICE + 1)

struct total {
    uint64_t members, weight, lightest, heaviest;
};

struct totals {
    struct total of[STATUSES][KINDS][INVITATION_STATES];
};

static void add(struct total *total, uint64_t weight)
{
    total->lightest = total->members == 0 || weight < total->lightest ? weight : total->lightest;
    total->heaviest = weight > total->heaviest ? weight : total->heaviest;
    total->weight += weight;
    total->members++;
}

/* Counts the members after this number. Sets `page->next` if more follow. */
static enum conclave_code count_page(struct member_filter *filter, uint32_t after,
                                     struct totals *totals, struct page *page)
{
    struct scan scan;
    struct slice record;
    struct member member = {0};
    uint32_t most = PAGE_MEMBERS / (filter->name_count > 1 ? filter->name_count : 1);
    query_members_scan(&scan, KEY_MEMBER, after);
    for (uint32_t read = 0;; read++) {
        enum conclave_code code = scan_next(filter->query->transaction, &scan, NULL, &record);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        if (read == most) {
            page->more = true;
            page->next = member.id;
            return CONCLAVE_OK;
        }
        bool selected = false;
        enum invitation_state invitation = INVITATION_NONE;
        TRY(member_decode(record, &member));
        TRY(member_filter_test(filter, &member, &selected, &invitation));
        if (selected) {
            add(&totals->of[member.status][member.kind][invitation], member.weight);
        }
    }
}

static void write_totals(const struct totals *totals, struct page *page)
{
    for (uint32_t i = 0; i < STATUSES * KINDS * INVITATION_STATES; i++) {
        enum member_status status = i / (KINDS * INVITATION_STATES);
        enum member_kind kind = i / INVITATION_STATES % KINDS;
        enum invitation_state invitation = i % INVITATION_STATES;
        const struct total *total = &totals->of[status][kind][invitation];
        if (total->members == 0 || page_full(page)) {
            continue;
        }
        pair_text(&page->item, "status", member_status_name(status));
        pair_text(&page->item, "kind", member_kind_name(kind));
        pair_text(&page->item, "invitation", invitation_state_name(invitation));
        pair_u64(&page->item, "members", total->members);
        pair_u64(&page->item, "weight", total->weight);
        pair_u64(&page->item, "lightest", total->lightest);
        pair_u64(&page->item, "heaviest", total->heaviest);
        (void)page_claim_item(page); /* page_finish reports a failure */
    }
}

enum conclave_code query_member_count(const struct query *query)
{
    struct member_count_params given;
    uint32_t after = 0;
    TRY(query_decode(query, &given));
    if (given.after.size > 0) {
        TRY(query_member_number(query, given.after, &after));
    }
#define COPY(name, ...) .name = given.name,
    const struct member_list_params params = {MEMBER_FILTER(COPY)};
#undef COPY
    struct member_filter filter;
    struct totals totals = {0};
    struct page page;
    page_open(&page, LIMIT_PAGE_ITEMS);
    enum conclave_code code = member_filter_open(&filter, query, &params);
    code = code == CONCLAVE_OK ? count_page(&filter, after, &totals, &page) : code;
    if (code == CONCLAVE_OK) {
        write_totals(&totals, &page);
        code = page_finish(&page, query);
    }
    member_filter_close(&filter);
    page_close(&page);
    return code;
}
