/* Tests notices: what they say, their list, and how members acknowledge them. */
#include <inttypes.h>

#include "unit/support/offices.h"

static struct machine_fixture fixture;

static void adopt(void)
{
    constitution_put(
        &fixture, "chair",
        constitution_file("{'groups':{" OFFICES_ROOT "},'powers':{" OFFICES_POWERS "}}"));
}

/* Makes that many notices. */
static void act(unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        machine_add(&fixture, "chair", "member.update", "{'id':'dee','weight':%u}", i + 2);
    }
    machine_apply_batch(&fixture, NULL);
}

static void expect_numbers(const char *params, const char *expected)
{
    json_t *numbers = json_array();
    json_t *page = machine_ask(&fixture, "notice.list", "%s", params);
    const json_t *items = json_object_get(page, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_array_append(numbers, json_object_get(json_array_get(items, i), "number"));
    }
    json_array_append(numbers, json_object_get(page, "more"));
    machine_expect(numbers, "[%s]", expected);
    json_decref(numbers);
    json_decref(page);
}

static void there_are_none_without_a_constitution(void **state)
{
    (void)state;
    act(1);
    expect_numbers("{}", "false");
    offices_expect("todo", "{'member':'ann'}", "items", "[]");
    offices_refused("notice_unknown", "ann", "notice.acknowledge", "{'through':1}");
    offices_expect("cluster.get", "{}", "constitution", "null");
}

static void a_notice_says_who_did_what_and_why(void **state)
{
    (void)state;
    adopt();
    machine_ok(&fixture, "chair", "member.update",
               "{'id':'bob','status':'suspended','reason':'spam'}");
    machine_expect_at(fixture.events, "1.type", "'notice.added'");
    machine_expect_at(fixture.events, "1.notice", "2");
    offices_expect("notice.list", "{}", "items.1",
                   "{'id':'2','number':2,'kind':'act','by':'chair','power':'membership',"
                   "'proposal':null,'effect':{'member.update':{'id':'bob','status':'suspended',"
                   "'reason':'spam'}},'version':null,'reason':'spam','index':%" PRIu64
                   ",'time':%" PRIu64 "}",
                   fixture.index, fixture.time_ms);
}

static void a_refused_act_leaves_no_notice_for_the_next_command(void **state)
{
    (void)state;
    adopt();
    offices_expect_notices(NULL);
    machine_add(&fixture, "chair", "member.update", "{'id':'bob','status':'historic'}");
    machine_add(&fixture, "ann", "notice.acknowledge", "{'through':1}");
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "1.code", "'ok'");
    offices_expect_notices("");
}

static void the_list_has_pages_in_both_directions(void **state)
{
    (void)state;
    adopt();
    act(4);
    machine_ok(&fixture, "ann", "notice.acknowledge", "{'through':2}");
    expect_numbers("{'limit':2}", "1,2,true");
    expect_numbers("{'limit':2,'after':'3'}", "4,5,false");
    expect_numbers("{'after':'9'}", "false");
    expect_numbers("{'recent':true,'limit':2}", "5,4,true");
    expect_numbers("{'recent':true,'after':'3'}", "2,1,false");
    expect_numbers("{'recent':true,'after':'0'}", "false");
    expect_numbers("{'unread':'ann','after':'1'}", "3,4,5,false");
    expect_numbers("{'unread':'ann','recent':true,'after':'5'}", "4,3,false");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "notice.list", "{'after':'3x'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "notice.list", "{'unread':'zed'}");
}

static void all_unread_notices_are_one_item_until_acknowledged(void **state)
{
    (void)state;
    adopt();
    act(499);
    offices_expect("todo", "{'member':'ann'}", "items.0.kind", "'notices'");
    offices_expect("todo", "{'member':'ann'}", "items.0.id", "'500'");
    offices_expect("todo", "{'member':'ann'}", "items.0.title", "'500 unread notices'");
    offices_refused("notice_unknown", "ann", "notice.acknowledge", "{'through':501}");
    machine_ok(&fixture, "ann", "notice.acknowledge", "{'through':499}");
    machine_ok(&fixture, "ann", "notice.acknowledge", "{'through':7}");
    offices_expect("todo", "{'member':'ann'}", "items.0.title", "'1 unread notice'");
    machine_ok(&fixture, "ann", "notice.acknowledge", "{'through':500}");
    offices_expect("todo", "{'member':'ann'}", "items", "[]");
    offices_expect("todo", "{'member':'bob','limit':1}", "more", "false");
    offices_expect("todo", "{'member':'bob'}", "items.0.title", "'500 unread notices'");
}

static void the_unread_notices_of_a_member_begin_at_the_admission(void **state)
{
    (void)state;
    adopt();
    act(2);
    offices_admit_many(1, "");
    expect_numbers("{'unread':'m0'}", "4,false");
}

static void version_4_knows_neither_groups_nor_notices(void **state)
{
    (void)state;
    static const char *const kinds[] = {"group.add", "group.elect", "group.remove",
                                        "notice.acknowledge"};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        machine_refused(&fixture, "unknown_kind", "chair", kinds[i], "{'x':1}");
    }
    machine_refused(&fixture, "bad_request", "chair", "member.update",
                    "{'id':'chair','reason':'r'}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        OFFICES_TEST(there_are_none_without_a_constitution, &fixture),
        OFFICES_TEST(a_notice_says_who_did_what_and_why, &fixture),
        OFFICES_TEST(a_refused_act_leaves_no_notice_for_the_next_command, &fixture),
        OFFICES_TEST(the_list_has_pages_in_both_directions, &fixture),
        OFFICES_TEST(all_unread_notices_are_one_item_until_acknowledged, &fixture),
        OFFICES_TEST(the_unread_notices_of_a_member_begin_at_the_admission, &fixture),
        MACHINE_TEST(version_4_knows_neither_groups_nor_notices, &fixture, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
