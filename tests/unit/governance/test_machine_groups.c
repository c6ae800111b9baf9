/* Tests the groups of a constitution, without terms: their adoption, their commands and queries. */
#include "governance/group/group.h"
#include "unit/support/offices.h"

static struct machine_fixture fixture;

/* Returns a file with `root` and more groups. root may also change the group `board`, if any. */
static json_t *file_with(const char *groups)
{
    return constitution_file("{'groups':{" OFFICES_ROOT "%s},'powers':{" OFFICES_POWERS "%s}}",
                             groups, strstr(groups, "'board'") ? ",'group:board':['root']" : "");
}

static void adopt(const char *groups)
{
    constitution_put(&fixture, "chair", file_with(groups));
}

static void update(const char *id, const char *pairs)
{
    machine_ok(&fixture, "chair", "member.update", "{'id':'%s',%s}", id, pairs);
}

#define BOARD(members_) "{'group':'board','members':[" members_ "]}"

/* Counts the members of the groups in a JSON array, up to `most`. */
static uint32_t count_of(const char *names, uint32_t most)
{
    struct kv_transaction *transaction;
    struct labels groups = {0};
    uint32_t count;
    json_t *array = machine_json("%s", names);
    for (; groups.count < json_array_size(array); groups.count++) {
        groups.items[groups.count] =
            slice_of_text(json_string_value(json_array_get(array, groups.count)));
    }
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(groups_count(transaction, &groups, fixture.time_ms, most, &count),
                     CONCLAVE_OK);
    kv_abort(transaction);
    json_decref(array);
    return count;
}

/* --- Adoption --- */

static void the_first_file_turns_the_labels_that_it_lists_into_groups(void **state)
{
    (void)state;
    update("ann", "'classes':['board','old'],'roles':['clerk']");
    update("bob", "'classes':['board'],'status':'suspended'");
    update("cy", "'classes':['board'],'status':'retired'");
    adopt(",'board':{'initial':['dee','ann']},'clerk':{'initial':['dee']},"
          "'expert:law':{'initial':['dee']}");
    offices_expect_holders("board", "ann, (bob), dee");
    offices_expect("member.get", "{'id':'dee'}", "classes", "['board']");
    offices_expect("member.get", "{'id':'dee'}", "roles", "['clerk','expert:law']");
    offices_expect("member.get", "{'id':'ann'}", "groups", "['board','clerk']");
    offices_expect("member.get", "{'id':'chair'}", "groups", "['root']");
    offices_expect("member.get", "{'id':'cy'}", "groups", "[]");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "group.get", "{'group':'old'}");
}

static void an_old_label_gives_nothing_to_a_member_who_returns(void **state)
{
    (void)state;
    update("ann", "'classes':['board','old'],'status':'retired'");
    update("bob", "'roles':['board'],'status':'applicant'");
    adopt(",'board':{'seats':1,'initial':['cy']}");
    update("ann", "'status':'active'");
    update("bob", "'status':'active'");
    offices_expect_holders("board", "cy");
    offices_expect("member.get", "{'id':'ann'}", "classes", "['old']");
    offices_expect("member.get", "{'id':'bob'}", "roles", "[]");
}

static void a_file_with_impossible_groups_is_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"group_name_reserved", ",'members':{}"},
        {"group_name_reserved", ",'applicants':{}"},
        {"group_name_reserved", ",'author':{}"},
        {"group_name_reserved", ",'all':{}"},
        {"label_form", ",'a b':{}"},
        {"field_not_map", ",'g':[]"},
        {"field_unknown", ",'g':{'size':1}"},
        {"field_low", ",'g':{'seats':0}"},
        {"field_high", ",'g':{'seats':1001}"},
        {"group_term_needs_seats", ",'g':{'term':1000}"},
        {"group_needs_term", ",'g':{'seats':1,'holdover':1000}"},
        {"group_needs_term", ",'g':{'seats':1,'initial':[{'id':'ann','until':2000000}]}"},
        {"group_until", ",'g':{'seats':1,'term':1000,'initial':[{'id':'ann','until':1}]}"},
        {"field_not_texts", ",'g':{'initial':[1]}"},
        {"member_unknown", ",'g':{'initial':['zed']}"},
        {"group_member_status", ",'g':{'initial':['dee']}"},
        {"group_full", ",'g':{'seats':1,'initial':['ann','bob']}"},
        {"group_full", ",'two':{'seats':2,'initial':['cy']}"},
        {"group_too_many_holders", ",'two':{'seats':1}"},
        {"group_class_and_role", ",'both':{}"},
    };
    update("ann", "'classes':['two','both']");
    update("bob", "'classes':['two'],'roles':['both']");
    update("dee", "'status':'applicant'");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        offices_file_refused(cases[i][0], file_with(cases[i][1]));
    }
}

static void an_amendment_starts_a_group_with_exactly_its_initial(void **state)
{
    (void)state;
    update("ann", "'classes':['board']");
    update("bob", "'roles':['board']");
    adopt("");
    adopt(",'board':{'initial':['bob','cy']}");
    offices_expect_holders("board", "bob, cy");
    offices_expect("member.get", "{'id':'ann'}", "classes", "[]");
    offices_expect("member.get", "{'id':'bob'}", "roles", "[]");
    adopt(",'board':{'title':'The board','initial':['dee']}");
    offices_expect_holders("board", "bob, cy");
    offices_expect("group.get", "{'group':'board'}", "title", "'The board'");
    /* The file is stored with the list that it ignores, so that list must have the right form. */
    offices_file_refused("field_not_texts", file_with(",'board':{'initial':[true]}"));
    offices_file_refused("field_missing", file_with(",'board':{'initial':[{'until':1}]}"));
    offices_file_refused("id_form", file_with(",'board':{'initial':['no id']}"));
}

static void a_removed_group_means_nothing_and_never_returns(void **state)
{
    (void)state;
    adopt(",'board':{'initial':['ann']}");
    adopt("");
    offices_expect("member.get", "{'id':'ann'}", "groups", "[]");
    offices_expect("member.get", "{'id':'ann'}", "classes", "['board']");
    offices_file_refused("group_name_used", file_with(",'board':{}"));
    offices_refused("group_unknown", "chair", "group.add", BOARD("'bob'"));
}

static void one_command_changes_at_most_1000_members(void **state)
{
    (void)state;
    offices_admit_many(1001, ",'classes':['board','old']");
    adopt(",'board':{}");
    offices_expect("group.get", "{'group':'board'}", "holders", "1001");
    offices_file_refused("group_old_label", file_with(",'board':{},'old':{}"));
    offices_file_refused("group_too_many_holders", file_with(",'board':{'seats':1000}"));
    offices_file_refused(
        "group_initial_too_many",
        constitution_file("{'groups':{'g':{'initial':[%s]}}}", offices_many_ids(1001)));
    offices_refused("group_too_large_to_empty", "chair", "group.remove",
                    "{'group':'board','all':true}");
    offices_refused("field_many", "chair", "group.remove", BOARD("%s"), offices_many_ids(1001));
    machine_ok(&fixture, "m0", "group.remove", BOARD("'m0'"));
    machine_ok(&fixture, "chair", "group.remove", "{'group':'board','all':true}");
    offices_expect_holders("board", "");
    machine_ok(&fixture, "chair", "group.add", BOARD("%s"), offices_many_ids(1000));
    offices_expect("group.get", "{'group':'board'}", "holders", "1000");
}

/* --- Commands --- */

static void members_are_added_and_removed_all_or_none(void **state)
{
    (void)state;
    offices_refused("groups_need_constitution", "chair", "group.add", BOARD("'ann'"));
    adopt(",'board':{'seats':3,'initial':['ann']}");
    offices_refused("group_full", "chair", "group.add", BOARD("'bob','cy','dee'"));
    offices_refused("member_unknown", "chair", "group.add", BOARD("'bob','zed'"));
    offices_refused("group_held_already", "chair", "group.add", BOARD("'bob','bob'"));
    offices_refused("field_few", "chair", "group.add", BOARD(""));
    offices_refused("field_not_texts", "chair", "group.add", BOARD("'bob',7"));
    machine_ok(&fixture, "chair", "group.add", BOARD("'dee','bob'"));
    machine_expect_at(fixture.events, "1.type", "'group.changed'");
    machine_expect_at(fixture.events, "1.member", "'dee'");
    machine_expect_at(fixture.events, "1.change", "'added'");
    offices_expect_holders("board", "ann, bob, dee");
    offices_refused("group_not_held", "chair", "group.remove", BOARD("'ann','cy'"));
    offices_refused("group_members_or_all", "chair", "group.remove", "{'group':'board'}");
    offices_refused("group_members_or_all", "chair", "group.remove",
                    "{'group':'board','all':true,'members':['ann']}");
    machine_ok(&fixture, "chair", "group.remove", BOARD("'bob'"));
    offices_expect_holders("board", "ann, dee");
    machine_ok(&fixture, "chair", "group.remove", "{'group':'board','all':true}");
    offices_expect_holders("board", "");
    offices_refused("group_empty", "chair", "group.remove", "{'group':'board','all':true}");
}

static void holders_can_always_resign_but_remove_nobody_else(void **state)
{
    (void)state;
    adopt(",'board':{'initial':['ann','bob','cy']}");
    update("cy", "'status':'suspended'");
    offices_expect_notices(NULL);
    offices_refused("power_missing", "ann", "group.remove", BOARD("'ann','bob'"));
    offices_refused("power_missing", "ann", "group.remove", "{'group':'board','all':true}");
    offices_refused("power_missing", "dee", "group.add", BOARD("'dee'"));
    offices_refused("author_not_active", "cy", "group.remove", BOARD("'bob'"));
    machine_ok(&fixture, "ann", "group.remove", BOARD("'ann'"));
    machine_expect_at(fixture.events, "1.change", "'resigned'");
    machine_ok(&fixture, "bob", "member.update", "{'id':'bob','remove_classes':['board']}");
    machine_ok(&fixture, "cy", "group.remove", BOARD("'cy'"));
    offices_expect_holders("board", "");
    offices_expect_notices("");
}

static void only_active_members_count_and_former_ones_leave(void **state)
{
    (void)state;
    adopt(",'board':{'seats':4,'initial':['ann','bob','cy','dee']}");
    update("ann", "'status':'suspended'");
    offices_expect("group.get", "{'group':'board'}", "can_vote", "true");
    offices_refused("group_full", "chair", "group.add", BOARD("'chair'"));
    update("bob", "'status':'retired'");
    machine_expect_at(fixture.events, "0.change", "'left'");
    offices_expect("group.get", "{'group':'board'}", "can_vote", "false");
    update("cy", "'status':'applicant'");
    machine_ok(&fixture, "dee", "member.revoke", "{'id':'dee'}");
    offices_expect_holders("board", "(ann)");
    offices_expect("member.get", "{'id':'dee'}", "classes", "[]");
    offices_refused("group_member_status", "chair", "group.add", BOARD("'bob'"));
    offices_refused("group_member_status", "chair", "group.add", BOARD("'cy'"));
    offices_refused("group_member_status", "chair", "group.add", BOARD("'dee'"));
    update("ann", "'status':'active'");
    update("bob", "'status':'active'");
    offices_expect_holders("board", "ann");
}

static void fewer_seats_unseat_nobody_and_admit_nobody(void **state)
{
    (void)state;
    adopt(",'board':{'seats':3,'initial':['ann','bob','cy']}");
    adopt(",'board':{'seats':2}");
    offices_expect_holders("board", "ann, bob, cy");
    machine_ok(&fixture, "ann", "group.remove", BOARD("'ann'"));
    offices_refused("group_full", "chair", "group.add", BOARD("'dee'"));
}

#define FIFTEEN "'a','b','c','d','e','f','g','h','i','j','k','l','m','n','o'"
#define FIFTEEN_GROUPS                                                               \
    ",'a':{},'b':{},'c':{},'d':{},'e':{},'f':{},'g':{},'h':{},'i':{},'j':{},'k':{}," \
    "'l':{},'m':{},'n':{},'o':{}"

static void labels_that_mean_nothing_give_way_in_a_full_list(void **state)
{
    (void)state;
    update("ann", "'classes':[" FIFTEEN ",'old']");
    adopt(",'first':{'initial':['ann']},'board':{}" FIFTEEN_GROUPS);
    offices_expect("member.get", "{'id':'ann'}", "classes", "[" FIFTEEN ",'first']");
    offices_refused("groups_kept_for_votes", "chair", "group.add", BOARD("'ann'"));
    offices_refused(
        "groups_of_member_full", "chair", "proposal.submit",
        "{'id':'P','title':'T','body':'B','effects':[{'group.add':" BOARD("'ann'") "}]}");
}

/* --- Queries and counters --- */

static void a_member_of_several_groups_counts_once(void **state)
{
    (void)state;
    update("dee", "'status':'applicant'");
    adopt(",'a':{'initial':['ann','bob']},'b':{'initial':['bob','cy']},'c':{'initial':['cy']}");
    assert_int_equal(count_of("['c','a','b','none']", 100), 3);
    assert_int_equal(count_of("['c','a','b']", 2), 2);
    assert_int_equal(count_of("['a','members']", 100), 4);
    assert_int_equal(count_of("['applicants','a','root']", 100), 4);
    assert_int_equal(count_of("[]", 100), 0);
    update("cy", "'status':'suspended'");
    update("dee", "'status':'active'");
    offices_admit_many(2, ",'status':'applicant'");
    assert_int_equal(count_of("['a','b','c']", 100), 2);
    assert_int_equal(count_of("['members']", 100), 4);
    assert_int_equal(count_of("['applicants']", 100), 2);
}

static void holders_are_found_among_many_members(void **state)
{
    (void)state;
    offices_admit_many(32264, ""); /* m32250 is member 32,256, the first of the second block */
    update("m32249", "'classes':['board']");
    update("m32250", "'classes':['board']");
    adopt(",'board':{'initial':['m32263','m1','m2']}");
    offices_expect_holders("board", "m1, m2, m32249, m32250, m32263");
    const char *page = "{'group':'board','after':'m32249','limit':1}";
    offices_expect("group.holders", page, "items.0.id", "'m32250'");
    offices_expect("group.holders", page, "more", "true");
    machine_ok(&fixture, "chair", "group.remove", BOARD("'m32250','m32263'"));
    offices_expect_holders("board", "m1, m2, m32249");
}

static void groups_are_listed_with_their_powers(void **state)
{
    (void)state;
    adopt(",'board':{'title':'Board','seats':2,'term':5000,'holdover':100,'initial':['ann']}");
    offices_expect(
        "group.list", "{'limit':1}", "items",
        "[{'id':'board','title':'Board','holders':1,'seats':2,'term':5000,"
        "'holdover':100,'cap':null,'most_alike':null,'over_cap':false,'pause':false,"
        "'inactive_after':null,'requires':[],'excludes':[],'max_terms':null,"
        "'member_for':null,'waived':false,'election':null,'can_vote':false,'powers':[]}]");
    offices_expect("group.list", "{'after':'board'}", "items",
                   "[{'id':'root','title':'','holders':1,'seats':null,'term':null,'holdover':null,"
                   "'cap':null,'most_alike':null,'over_cap':false,'pause':false,"
                   "'inactive_after':null,'requires':[],'excludes':[],'max_terms':null,"
                   "'member_for':null,'waived':false,'election':null,"
                   "'can_vote':true,'powers':['group:board','membership','rules']}]");
}

static void without_a_constitution_labels_are_shown_as_groups(void **state)
{
    (void)state;
    update("ann", "'classes':['board','gone'],'roles':['board']");
    update("ann", "'remove_classes':['gone']");
    update("bob", "'classes':['board'],'status':'suspended'");
    offices_expect("group.list", "{}", "items.0.holders", "1");
    offices_expect("group.list", "{}", "items.1.id", "'chair'");
    offices_expect("group.list", "{'after':'chair'}", "items", "[]");
    offices_expect("group.list", "{'limit':1}", "more", "true");
    offices_expect("group.holders", "{'group':'board','after':'ann'}", "items.0.id", "'bob'");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "group.get", "{'group':'gone'}");
    for (unsigned i = 0; i < 300; i++) {
        machine_add(&fixture, "chair", "member.update", "{'id':'cy','classes':['a%03u']}", i);
    }
    machine_apply_batch(&fixture, NULL);
    offices_expect("group.list", "{}", "next", "'a255'");
    offices_expect("group.list", "{'after':'a255'}", "items.0.id", "'a299'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        OFFICES_TEST(the_first_file_turns_the_labels_that_it_lists_into_groups, &fixture),
        OFFICES_TEST(an_old_label_gives_nothing_to_a_member_who_returns, &fixture),
        OFFICES_TEST(a_file_with_impossible_groups_is_refused, &fixture),
        OFFICES_TEST(an_amendment_starts_a_group_with_exactly_its_initial, &fixture),
        OFFICES_TEST(a_removed_group_means_nothing_and_never_returns, &fixture),
        OFFICES_TEST(one_command_changes_at_most_1000_members, &fixture),
        OFFICES_TEST(members_are_added_and_removed_all_or_none, &fixture),
        OFFICES_TEST(holders_can_always_resign_but_remove_nobody_else, &fixture),
        OFFICES_TEST(only_active_members_count_and_former_ones_leave, &fixture),
        OFFICES_TEST(fewer_seats_unseat_nobody_and_admit_nobody, &fixture),
        OFFICES_TEST(labels_that_mean_nothing_give_way_in_a_full_list, &fixture),
        OFFICES_TEST(a_member_of_several_groups_counts_once, &fixture),
        OFFICES_TEST(holders_are_found_among_many_members, &fixture),
        OFFICES_TEST(groups_are_listed_with_their_powers, &fixture),
        OFFICES_TEST(without_a_constitution_labels_are_shown_as_groups, &fixture),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
