/* Pins how odd Ed25519 signatures are judged. Libraries differ here, and nodes that disagree about
 * a signature get different states. If this test fails with another version of libsodium, nodes
 * that are built with it must not join a cluster.
 *
 * The rule (docs/reference/PROTOCOL.md, "Keys") is: S is below the order of the group; the key A
 * and the point R are encoded canonically and do not have small order; and [S]B = R + [h]A holds
 * without the cofactor. The vectors were computed with plain integers from the curve of RFC 8032,
 * section 5.1. All of them satisfy the equation with the cofactor 8, so a lenient library accepts
 * them all. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/auth/auth.h"
#include "support/real_lib25519.h"

static const struct {
    const char *name;
    bool valid;
    const char *message, *public_key, *signature;
} vectors[] = {
    {"ordinary", true, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "20d746ef3b6ce5d8438c4f453440ba277949d923a221c974153a948957874106"},
    {"S is not reduced", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "0dab3c4c56cff7301a2947e8123a993c7949d923a221c974153a948957874116"},
    {"S has its highest bit set", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "8876f5d60e857899f6720c5d290fb2ce7949d923a221c974153a948957874186"},
    {"A has order 8", false, "ballot 1",
     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "2e77a7db3b2f65a47efd3cf9bbe5f05486e88756c8cc06c7691f6d5679727502"},
    {"A is the identity", false, "ballot 0",
     "0100000000000000000000000000000000000000000000000000000000000000",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "2e77a7db3b2f65a47efd3cf9bbe5f05486e88756c8cc06c7691f6d5679727502"},
    {"A is the identity, with y = p + 1", false, "ballot 0",
     "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "2e77a7db3b2f65a47efd3cf9bbe5f05486e88756c8cc06c7691f6d5679727502"},
    {"A is the identity, with x = -0", false, "ballot 0",
     "0100000000000000000000000000000000000000000000000000000000000080",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "2e77a7db3b2f65a47efd3cf9bbe5f05486e88756c8cc06c7691f6d5679727502"},
    {"R is the identity", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "0100000000000000000000000000000000000000000000000000000000000000"
     "774b1ac3b0fd3094ae84618cf243038c854d772c59a738cdbc2a757a06c78c09"},
    {"R is the identity, with y = p + 1", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f"
     "26926566b9293d509d04e688832ab661026fd06175a8f1f2321f9ad63027640d"},
    {"R has order 8, and A mixed order", false, "ballot 13",
     "99555efe5dbf5b50b6fb4d8c38ee05c4ea8a97011c08e11366e8c8c00e8ce5d5",
     "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a"
     "0cbf23067983eafb05cb19f941070853e1af97a522f4162798d91b5a24f63205"},
    {"A has mixed order", true, "ballot 1",
     "99555efe5dbf5b50b6fb4d8c38ee05c4ea8a97011c08e11366e8c8c00e8ce5d5",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "bef361641b4ce408beeb94ec69e81206b6cb85bd4fdbf4e4000c16714d85220b"},
    {"A and R have mixed order", true, "ballot 3",
     "99555efe5dbf5b50b6fb4d8c38ee05c4ea8a97011c08e11366e8c8c00e8ce5d5",
     "607055ca3d4aa8af26961afb12b1e60a75fac88f9c260ff25806631dbb269159"
     "dfd5f4b0018975a6378f73d71ecf0978b0ea23ca172b2320e4d78df4fb681b05"},
    {"A has mixed order, valid only with the cofactor", false, "ballot 0",
     "99555efe5dbf5b50b6fb4d8c38ee05c4ea8a97011c08e11366e8c8c00e8ce5d5",
     "3e54c441927f9f0ee5e13e34f0b0404c5043651a8f4b7ef087a1c42262a85d0a"
     "c3831380bfab2862cc1715d591977b45073ea1a5d854adb4bb78dce37f579008"},
    {"R has mixed order, valid only with the cofactor", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "5b61c2e3b93e6c06450f327ea72cdfeb8cde6aa020d2dd827ab3f86e708c8393"
     "f4994198613501ef01effd11bb1610b3da9ca252b63e921244f7e9e669a9f70c"},
    {"R has a part of order 4, valid only with the cofactor", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "1a0eb647990e5b1297c67b2214fff5bc2f122b83570790112e5218ed371febbf"
     "b65201cfadc6d9573474c3f132ee7863f5c0582467720f76d2442863d93e7d0a"},
    {"R has a part of order 2, valid only with the cofactor", false, "ballot 0",
     "88aa55e6afeed8960a3191de78600347db8acd0a3795412f275f049b86260488",
     "afab3bbe6d8060f11a1ec1cb0f4fbfb3afbc9ae570b4810f785e3bdd9d57a2f5"
     "0aa5b783c399a31f740df3e87393b771a91e6830b9172f13bb954e9ae4b6940a"},
};

static void from_hex(const char *hex, uint8_t *bytes, size_t size)
{
    assert_int_equal(strlen(hex), 2 * size);
    assert_int_equal(sodium_hex2bin(bytes, size, hex, strlen(hex), NULL, NULL, NULL), 0);
}

static void odd_signatures_are_judged_by_the_rule(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof vectors / sizeof vectors[0]; i++) {
        uint8_t public_key[AUTH_PUBLIC_KEY_BYTES];
        uint8_t signature[AUTH_SIGNATURE_BYTES];
        from_hex(vectors[i].public_key, public_key, sizeof public_key);
        from_hex(vectors[i].signature, signature, sizeof signature);
        if (auth_verify(public_key, slice_of_text(vectors[i].message), signature) !=
            vectors[i].valid) {
            fail_msg("%s: must be %s", vectors[i].name, vectors[i].valid ? "valid" : "invalid");
        }
    }
}

static void the_rule_is_the_same_with_lib25519(void **state)
{
    real_lib25519_start();
    odd_signatures_are_judged_by_the_rule(state);
}

int main(void)
{
    /* The order matters, because lib25519 stays in use once it is loaded. */
    const struct CMUnitTest tests[] = {cmocka_unit_test(odd_signatures_are_judged_by_the_rule),
                                       cmocka_unit_test(the_rule_is_the_same_with_lib25519)};
    return auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
