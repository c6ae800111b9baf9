/* Tests the stored log positions of the other nodes, and the detection of a copied data
 * directory. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "node/daemon/copy_check.h"
#include "node/daemon/known_logs.h"
#include "support/loop.h"
#include "support/scratch.h"

static struct peers_disk disk(uint64_t node_id, char id, uint64_t term, uint64_t index)
{
    struct peers_disk result = {.node_id = node_id};
    memset(result.disk.id, id, sizeof result.disk.id);
    result.disk.log_term = term;
    result.disk.log_index = index;
    return result;
}

static void flip(const char *path, off_t offset)
{
    char byte = 0;
    int file = open(path, O_RDWR);
    assert_true(file >= 0 && pread(file, &byte, 1, offset) == 1);
    byte ^= 1;
    assert_int_equal(pwrite(file, &byte, 1, offset), 1);
    assert_int_equal(close(file), 0);
}

static void test_stored_logs_are_read_back(void **state)
{
    (void)state;
    uv_loop_t loop;
    char directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES], copy[SCRATCH_PATH_BYTES];
    struct known_logs *known;
    assert_int_equal(uv_loop_init(&loop), 0);
    scratch_make(directory);
    scratch_join(path, directory, "peers-logs");
    scratch_join(copy, directory, "peers-logs.new");
    assert_int_equal(known_logs_open(&loop, path, &known), CONCLAVE_OK);
    struct peers_disk disks[] = {disk(1, 'a', 0, 0), disk(2, 'b', 0, 0), disk(3, 'c', 9, 1)};
    known_logs_read(known, disks, 3); /* the file does not exist yet */
    assert_int_equal(disks[0].disk.log_index, 0);

    /* The second node has another disk at the next start. */
    const struct peers_disk saved[] = {disk(1, 'a', 5, UINT64_MAX), disk(2, 'x', 6, 7)};
    assert_true(known_logs_save(known, saved, 2));
    assert_false(known_logs_save(known, saved, 1)); /* a write is still in progress */
    assert_int_equal(uv_run(&loop, UV_RUN_DEFAULT), 0);
    known_logs_close(known);
    assert_int_equal(known_logs_open(&loop, path, &known), CONCLAVE_OK);
    known_logs_read(known, disks, 3);
    assert_true(disks[0].disk.log_term == 5 && disks[0].disk.log_index == UINT64_MAX);
    assert_true(disks[1].disk.log_term == 0 && disks[1].disk.log_index == 0);
    assert_true(disks[2].disk.log_term == 9 && disks[2].disk.log_index == 1);

    /* Nothing is known if both copies are damaged. */
    flip(path, 30);
    flip(copy, 30);
    struct peers_disk again = disk(1, 'a', 0, 0);
    known_logs_read(known, &again, 1);
    assert_int_equal(again.disk.log_index, 0);
    known_logs_close(known);
    loop_finish(&loop);
    scratch_remove(directory);
}

/* Expects the file to hold the maximum number of nodes, each with the largest numbers. */
static void test_the_maximum_number_of_nodes_fits(void **state)
{
    (void)state;
    static struct peers_disk saved[1024], found[1024];
    uv_loop_t loop;
    char directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    struct known_logs *known;
    assert_int_equal(uv_loop_init(&loop), 0);
    scratch_make(directory);
    scratch_join(path, directory, "peers-logs");
    assert_int_equal(known_logs_open(&loop, path, &known), CONCLAVE_OK);
    for (unsigned i = 0; i < 1024; i++) {
        saved[i] = disk(UINT64_MAX - i, 'a', UINT64_MAX, UINT64_MAX - i);
        found[i] = disk(UINT64_MAX - i, 'a', 0, 0);
    }
    assert_true(known_logs_save(known, saved, 1024));
    assert_int_equal(uv_run(&loop, UV_RUN_DEFAULT), 0);
    known_logs_read(known, found, 1024);
    for (unsigned i = 0; i < 1024; i++) {
        assert_true(found[i].disk.log_index == UINT64_MAX - i);
    }
    known_logs_close(known);
    loop_finish(&loop);
    scratch_remove(directory);
}

static void write_file(const char *path)
{
    int file = open(path, O_WRONLY | O_CREAT | O_EXCL, 0600);
    assert_true(file >= 0 && write(file, "x", 1) == 1);
    assert_int_equal(close(file), 0);
}

/* Sets `created` to the file's creation time. Returns false if the file system does not store
 * it. */
static bool creation_time(const char *path, struct statx_timestamp *created)
{
    struct statx status;
    bool kept = statx(AT_FDCWD, path, 0, STATX_BTIME, &status) == 0 &&
                (status.stx_mask & STATX_BTIME) != 0;
    *created = status.stx_btime;
    return kept;
}

/* Writes the file again, as cp, rsync and tar do, until its creation time differs from that of
 * `original`. Files created within one tick of the kernel's clock have the same creation time. */
static void write_copy(const char *path, const struct statx_timestamp *original)
{
    struct statx_timestamp created;
    write_file(path);
    while (creation_time(path, &created) && created.tv_sec == original->tv_sec &&
           created.tv_nsec == original->tv_nsec) {
        assert_int_equal(unlink(path), 0);
        write_file(path);
    }
}

static void test_a_copied_directory_is_detected(void **state)
{
    (void)state;
    char directory[SCRATCH_PATH_BYTES], log[SCRATCH_PATH_BYTES], data[SCRATCH_PATH_BYTES];
    char moved[SCRATCH_PATH_BYTES];
    struct settings_error error = {""};
    struct statx_timestamp created;
    scratch_make(directory);
    scratch_join(log, directory, "log");
    scratch_join(data, log, "data.mdb");
    scratch_join(moved, log, "moved");
    assert_int_equal(mkdir(log, 0700), 0);
    write_file(data);
    /* written by a release without these notes */
    assert_int_equal(copy_check_start(log, &error), CONCLAVE_OK);
    copy_check_note(log, true);
    assert_int_equal(copy_check_start(log, &error),
                     CONCLAVE_OK); /* restarted after it was killed */
    if (!creation_time(data, &created)) {
        print_message("skipped: the file system keeps no creation times\n");
        scratch_remove(directory);
        return;
    }
    assert_int_equal(rename(data, moved), 0);
    write_copy(data, &created);
    assert_int_equal(copy_check_start(log, &error), CONCLAVE_CONFIG);
    assert_non_null(strstr(error.text, "is a copy of the data directory of a node that ran"));
    assert_non_null(strstr(error.text, "conclaved copied stopped /"));
    assert_int_equal(unlink(data), 0);
    assert_int_equal(rename(moved, data), 0);
    assert_int_equal(copy_check_start(log, &error), CONCLAVE_OK);

    copy_check_note(log, false); /* a copy of a stopped node is complete */
    assert_int_equal(unlink(data), 0);
    write_copy(data, &created);
    assert_int_equal(copy_check_start(log, &error), CONCLAVE_OK);
    scratch_remove(directory);
}

int main(void)
{
    assert_int_equal(auth_init(), CONCLAVE_OK);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_stored_logs_are_read_back),
        cmocka_unit_test(test_the_maximum_number_of_nodes_fits),
        cmocka_unit_test(test_a_copied_directory_is_detected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
