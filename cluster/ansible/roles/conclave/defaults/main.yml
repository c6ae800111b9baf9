---
# meta/argument_specs.yml describes these variables.
conclave_group: conclave
conclave_package: ""
conclave_address: auto
conclave_metrics_address: 127.0.0.1
conclave_node_exporter: true
conclave_tokens: {}
conclave_relay_logins: {}
conclave_operator_key: ""
conclave_output_directory: "{{ inventory_dir }}"
conclave_hold_raise: false
conclave_timeout: 5m
