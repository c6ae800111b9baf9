---
# Sets or ends the hold on the state machine version, for the nodes of all assemblies on this host.
- name: Hold the state machine version
  when: conclave_hold_raise
  block:
    - name: Make the directory for the nodes' drop-ins
      ansible.builtin.file:
        path: "{{ conclave_hold_file | dirname }}"
        state: directory
        mode: "0755"

    - name: Write the hold
      ansible.builtin.copy:
        content: |
          [Service]
          Environment=CONCLAVE_HOLD_RAISE=1
        dest: "{{ conclave_hold_file }}"
        mode: "0644"
      register: conclave_hold_written

- name: Remove the hold
  ansible.builtin.file:
    path: "{{ conclave_hold_file }}"
    state: absent
  when: not conclave_hold_raise
  register: conclave_hold_removed

- name: Let systemd read the change  # noqa no-handler
  ansible.builtin.systemd:
    daemon_reload: true
  when: conclave_hold_written is changed or conclave_hold_removed is changed
