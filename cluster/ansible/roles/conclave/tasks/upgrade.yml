---
# Upgrades the host `conclave_turn`. A failure ends the play, so the other hosts keep running.
- name: Upgrade {{ conclave_turn }}
  when: inventory_hostname == conclave_turn and conclave_program.stat.exists
  any_errors_fatal: true
  block:
    - name: Install the new package
      ansible.builtin.import_tasks: package.yml

    - name: Restart the services that run old programs
      ansible.builtin.command: conclave host upgrade --json --timeout {{ conclave_timeout | quote }}
      register: conclave_upgraded
      changed_when: conclave_upgraded.rc == 0 and (conclave_upgraded.stdout | from_json).changed

    # A node reads its environment only when it starts.
    - name: Restart the nodes whose hold has changed
      ansible.builtin.shell: |
        unit={{ ('conclave-node@' ~ item.name) | quote }}
        pid=$(systemctl show --value --property MainPID "$unit")
        wanted=$(grep -cw CONCLAVE_HOLD_RAISE=1 <<<"$(systemctl show --property Environment "$unit")")
        if [[ $pid != 0 && $wanted != "$(grep -czx CONCLAVE_HOLD_RAISE=1 "/proc/$pid/environ")" ]]; then
          systemctl restart "$unit" && echo restarted
        fi
      args:
        executable: /bin/bash
      loop: "{{ conclave_assemblies }}"
      loop_control:
        label: "{{ item.name }}"
      register: conclave_restarted
      changed_when: conclave_restarted.stdout == 'restarted'

    - name: Wait until these nodes are ready
      ansible.builtin.uri:
        url: http://{{ conclave_settings['http-address'] }}/readyz
        use_proxy: false
      loop: "{{ conclave_restarted.results | select('changed') | map(attribute='item') }}"
      loop_control:
        loop_var: conclave_assembly
        label: "{{ conclave_assembly.name }}"
      register: conclave_probe
      until: conclave_probe.status == 200
      retries: 300
      delay: 1
