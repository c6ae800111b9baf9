"""Runs the mock broker of the librdkafka in argv[1], and prints its loopback address.

The lines "down" and "up" on standard input stop and start it. It keeps its messages in memory.
"""

import ctypes
import sys

kafka = ctypes.CDLL(sys.argv[1])
kafka.rd_kafka_new.restype = kafka.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
kafka.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
handle = ctypes.c_void_p(kafka.rd_kafka_new(0, None, None, 0))
cluster = ctypes.c_void_p(kafka.rd_kafka_mock_cluster_new(handle, 1))
assert kafka.rd_kafka_mock_topic_create(cluster, b"conclave", 3, 1) == 0
print(kafka.rd_kafka_mock_cluster_bootstraps(cluster).decode(), flush=True)
for line in sys.stdin:
    assert getattr(kafka, f"rd_kafka_mock_broker_set_{line.strip()}")(cluster, 1) == 0
    print("done", flush=True)
