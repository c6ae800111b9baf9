/* Tests that groups and rolls are the same, whether class sets are read from packs or from their
 * own records (state/set_pack.h). */
#include "governance/group/census.h"
#include "governance/state/head.h"
#include "governance/state/set_pack.h"
#include "unit/support/offices.h"

#define ROWS    66u
#define COLUMNS 50u

static struct machine_fixture fixture;

/* Admits the members from `first` on, before `end`. Each is in one row and one column, so all have
 * different sets. Those from 1,000 to 2,099 also have a label of their own: too many for a pack. */
static void admit(unsigned first, unsigned end)
{
    for (unsigned i = first; i < end; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_add(&fixture, "chair", "member.admit",
                    "{'id':'%s','key':'%s','weight':2,'classes':['row%u','%s','column%u']}", id,
                    machine_key(id), i / COLUMNS, i >= 1000 && i < 2100 ? id : "old", i % COLUMNS);
        if (fixture.command_count == 500 || i + 1 == end) {
            machine_apply_batch(&fixture, NULL);
        }
    }
}

static enum conclave_code load_pack(uint32_t number)
{
    struct kv_transaction *transaction;
    struct set_pack pack;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    enum conclave_code code = set_pack_load(transaction, number, &pack);
    kv_abort(transaction);
    return code;
}

static void expect_at(const char *method, const char *params, const char *path, const char *value)
{
    json_t *answer = machine_ask(&fixture, method, "%s", params);
    machine_expect_at(answer, path, "%s", value);
    json_decref(answer);
}

static void expect_holders(void)
{
    expect_at("group.get", "{'group':'column7'}", "holders", "66");
    expect_at("group.get", "{'group':'row3'}", "holders", "50");  /* in the first pack */
    expect_at("group.get", "{'group':'m1500'}", "holders", "1");  /* among too many names */
    expect_at("group.get", "{'group':'row50'}", "holders", "50"); /* in the third pack */
    expect_at("group.get", "{'group':'row65'}", "holders", "50"); /* after the last pack */
    expect_at("group.list", "{'after':'row5'}", "items.0.id", "'row50'");
}

static void packs_change_no_group_and_no_roll(void **state)
{
    (void)state;
    admit(0, 2200);
    assert_int_equal(load_pack(0), CONCLAVE_NOT_FOUND);
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules':5}");
    admit(2200, ROWS * COLUMNS);
    assert_int_equal(load_pack(0), CONCLAVE_OK);
    assert_int_equal(load_pack(1), CONCLAVE_NOT_FOUND);
    assert_int_equal(load_pack(2), CONCLAVE_OK);
    assert_int_equal(load_pack(3), CONCLAVE_NOT_FOUND);
    expect_holders();

    constitution_put(&fixture, "chair",
                     constitution_file("{'groups':{" OFFICES_ROOT ",'column7':{},'row3':{},"
                                       "'m1500':{},'row50':{},'row65':{}},"
                                       "'powers':{'polls':['root']}}"));
    expect_holders();
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':1000,'classes':['column7','row50'],"
               "'questions':[{'id':'q','title':'Q','policy':'majority'}]}");
    machine_ok(&fixture, "chair", "poll.close", "{'id':'p'}");
    expect_at("poll.get", "{'id':'p'}", "roll", "{'heads':115,'weight':230}");
    expect_at("decision.get", "{'poll':'p','question':'q'}", "roll_groups",
              "[{'group':'column7','heads':66,'weight':132},{'group':'row3','heads':1,'weight':2},"
              "{'group':'row50','heads':50,'weight':100},{'group':'row65','heads':1,'weight':2}]");
}

/* Makes the first label of the first pack point behind its names. */
static void damage_pack(struct kv_transaction *transaction)
{
    struct key key;
    struct slice value;
    struct set_pack pack;
    struct buffer copy;
    key_of_u32(&key, KEY_SET_PACK, 0);
    assert_int_equal(store_get(transaction, &key, &value), CONCLAVE_OK);
    assert_int_equal(set_pack_load(transaction, 0, &pack), CONCLAVE_OK);
    size_t at = (size_t)(pack.labels - value.data);
    buffer_init(&copy, KV_VALUE_BYTES);
    buffer_append(&copy, value.data, at);
    encode_u16(&copy, (uint16_t)pack.name_count);
    buffer_append(&copy, value.data + at + 2, value.size - at - 2);
    assert_int_equal(store_put(transaction, &key, &copy), CONCLAVE_OK);
    buffer_close(&copy);
}

static void a_position_outside_a_packs_names_is_corruption(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct machine_head head;
    admit(0, PACK_SETS);
    assert_int_equal(kv_begin(fixture.stores[0], true, &transaction), CONCLAVE_OK);
    assert_int_equal(head_load(transaction, &head), CONCLAVE_OK);
    struct census census = {.transaction = transaction, .head = &head};
    assert_int_equal(census_take(&census, true), CONCLAVE_OK);
    damage_pack(transaction);
    assert_int_equal(census_take(&census, true), CONCLAVE_CORRUPT);
    kv_abort(transaction);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(packs_change_no_group_and_no_roll, &fixture, 4),
        MACHINE_TEST(a_position_outside_a_packs_names_is_corruption, &fixture, 5),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
