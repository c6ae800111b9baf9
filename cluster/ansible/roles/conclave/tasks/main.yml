---
# Lost hosts come back first, because a cluster that lacks a node cannot spare another for a restart.
- name: Check that the assemblies have different ports
  ansible.builtin.assert:
    that: conclave_offsets | unique | length == conclave_offsets | length
    fail_msg: Give each item of conclave_assemblies its own port_offset, such as 0, 10 and 20.
    quiet: true
  vars:
    conclave_offsets: "{{ conclave_assemblies | map(attribute='port_offset', default=0) | map('int') }}"

- name: Look for Conclave
  ansible.builtin.stat:
    path: /usr/bin/conclave
    get_checksum: false
  register: conclave_program

- name: Set or end the hold, before any node starts
  ansible.builtin.import_tasks: hold.yml

- name: Copy the package
  ansible.builtin.copy:
    src: "{{ conclave_package }}"
    dest: "{{ conclave_package_copy }}"
    mode: "0644"
  when: conclave_package | length > 0
  register: conclave_copied

- name: Install Conclave on new hosts
  ansible.builtin.include_tasks: package.yml
  when: not conclave_program.stat.exists

- name: Install the node exporter
  ansible.builtin.apt:
    name: prometheus-node-exporter
    install_recommends: false
  when: conclave_node_exporter

- name: Found each assembly, and add new hosts to it
  ansible.builtin.include_tasks: enrol.yml
  loop: "{{ conclave_assemblies }}"
  loop_control:
    loop_var: conclave_assembly
    label: "{{ conclave_assembly.name }}"

- name: Upgrade one host at a time
  ansible.builtin.include_tasks: upgrade.yml
  loop: "{{ ansible_play_batch }}"
  loop_control:
    loop_var: conclave_turn

- name: Configure and check each assembly
  ansible.builtin.include_tasks: maintain.yml
  loop: "{{ conclave_assemblies }}"
  loop_control:
    loop_var: conclave_assembly
    label: "{{ conclave_assembly.name }}"
