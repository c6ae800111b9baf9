/* Tests that the file `checked` is used only if it is whole and belongs to the log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/auth/auth.h"
#include "node/daemon/checked_file.h"
#include "support/scratch.h"

static uint64_t saved_index(const char *directory, const struct replica_identity *identity)
{
    struct checked_file file;
    checked_file_open(&file, directory, identity);
    return file.saved.index;
}

static void flip(const char *path, long offset)
{
    FILE *stream = fopen(path, "r+b");
    assert_non_null(stream);
    assert_int_equal(fseek(stream, offset, SEEK_SET), 0);
    int byte = fgetc(stream);
    assert_int_equal(fseek(stream, offset, SEEK_SET), 0);
    assert_int_equal(fputc(byte ^ 1, stream), byte ^ 1);
    assert_int_equal(fclose(stream), 0);
}

static void only_a_whole_file_of_this_log_counts(void **state)
{
    (void)state;
    const struct replica_identity identity = {.cluster_id = {1}, .disk_id = {2}};
    const struct replica_identity other_disk = {.cluster_id = {1}, .disk_id = {3}};
    const struct replica_identity other_cluster = {.cluster_id = {4}, .disk_id = {2}};
    const struct replica_checked checked = {.index = 90, .except_count = 1, .except = {{7, 8}}};
    struct checked_file file;
    char directory[SCRATCH_PATH_BYTES];
    scratch_make(directory);
    checked_file_open(&file, directory, &identity);
    assert_int_equal(file.saved.index, 0);
    checked_file_save(&file, NULL, &checked);
    checked_file_open(&file, directory, &identity);
    assert_int_equal(file.saved.index, 90);
    assert_int_equal(file.saved.except_count, 1);
    assert_memory_equal(file.saved.except, checked.except, sizeof checked.except);
    assert_int_equal(saved_index(directory, &other_disk), 0);
    assert_int_equal(saved_index(directory, &other_cluster), 0);
    flip(file.path, 56); /* in the first range */
    assert_int_equal(saved_index(directory, &identity), 0);
    scratch_remove(directory);
}

static void a_worker_thread_writes_one_version_at_a_time(void **state)
{
    (void)state;
    const struct replica_identity identity = {.cluster_id = {1}, .disk_id = {2}};
    struct checked_file file;
    char directory[SCRATCH_PATH_BYTES];
    uv_loop_t loop;
    scratch_make(directory);
    assert_int_equal(uv_loop_init(&loop), 0);
    checked_file_open(&file, directory, &identity);
    for (uint64_t index = 10; index <= 20; index += 10) {
        checked_file_save(&file, &loop, &(struct replica_checked){.index = index});
        checked_file_save(&file, &loop, &(struct replica_checked){.index = index + 1});
        assert_int_equal(uv_run(&loop, UV_RUN_DEFAULT), 0);
        assert_int_equal(saved_index(directory, &identity), index);
    }
    assert_int_equal(uv_loop_close(&loop), 0);
    scratch_remove(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_whole_file_of_this_log_counts),
        cmocka_unit_test(a_worker_thread_writes_one_version_at_a_time),
    };
    return auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
