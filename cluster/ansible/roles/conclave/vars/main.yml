---
# Values that the tasks derive. Most are about `conclave_assembly`, the item of the present loop.
conclave_package_copy: /var/cache/conclave.deb
conclave_hold_file: /etc/systemd/system/conclave-node@.service.d/ansible-hold.conf
conclave_directory: /etc/conclave/assemblies/{{ conclave_assembly.name }}
conclave_offset: "{{ conclave_assembly.port_offset | default(0) }}"

# The options of `conclave host found` and `join`. An empty value clears a stored setting. Without `site` and
# `web-listen`, the host keeps the values that it has chosen itself.
conclave_all_settings:
  address: "{{ '' if conclave_address == 'auto' else conclave_address }}"
  peer-port: "{{ 7101 + conclave_offset | int }}"
  client-port: "{{ 7201 + conclave_offset | int }}"
  http-address: "{{ conclave_metrics_address }}:{{ 7301 + conclave_offset | int }}"
  web-http-address: "{{ conclave_metrics_address }}:{{ 7401 + conclave_offset | int }}"
  site: "{{ conclave_assembly.site | default(none) }}"
  web-listen: "{{ conclave_assembly.web_listen | default(none) }}"
  certificate: "{{ conclave_assembly.certificate | default('') }}"
  certificate-key: "{{ conclave_assembly.certificate_key | default('') }}"
  acme: "{{ conclave_assembly.acme | default('') }}"
  acme-server: "{{ conclave_assembly.acme_server | default('') }}"
  proxies: "{{ conclave_assembly.proxies | default('') }}"
conclave_settings: "{{ conclave_all_settings | dict2items | selectattr('value', 'string') | items2dict }}"

# The options of `conclave cluster describe`, for the settings that the inventory names.
conclave_all_shared:
  site: "{{ conclave_assembly.site | default(none) }}"
  acme: "{{ conclave_assembly.acme | default('' if 'proxies' in conclave_assembly else none) }}"
  acme_server: "{{ conclave_assembly.acme_server | default('' if 'acme' in conclave_assembly or 'proxies' in conclave_assembly else none) }}"
  proxies: "{{ conclave_assembly.proxies | default('' if 'acme' in conclave_assembly else none) }}"
  mail_relay: "{{ conclave_assembly.mail_relay | default(none) }}"
  mail_from: "{{ conclave_assembly.mail_from | default(none) }}"
  mail_reply_to: "{{ conclave_assembly.mail_reply_to | default(none) }}"
  mail_zone: "{{ conclave_assembly.mail_zone | default(none) }}"
conclave_shared: "{{ conclave_all_shared | dict2items | selectattr('value', 'string') | items2dict }}"

# The mail options of `conclave host found` and `mail`. The login goes to standard input.
conclave_all_mail_settings:
  relay: "{{ conclave_assembly.mail_relay | default('') }}"
  from: "{{ conclave_assembly.mail_from | default('') }}"
  reply-to: "{{ conclave_assembly.mail_reply_to | default('') }}"
  zone: "{{ conclave_assembly.mail_zone | default('') }}"
  relay-ca: "{{ conclave_assembly.mail_relay_ca | default('') }}"
  relay-login: "{{ '-' if conclave_assembly.name in conclave_relay_logins else '' }}"
  mail: "{{ conclave_assembly.officer_mail | default('') }}"
conclave_mail_options: >-
  {% for option, value in conclave_all_mail_settings.items() if value and conclave_all_mail_settings.relay %}
  --{{ option }}={{ value | quote }}
  {% endfor %}

conclave_founding_settings:
  officer: "{{ conclave_assembly.officer | default('') }}"
  officer-name: "{{ conclave_assembly.officer_name | default('') }}"
  reads: "{{ conclave_assembly.reads | default('') }}"
  operator: "{{ conclave_assembly.operator | default('') }}"
  operator-key: "{{ conclave_assembly.operator_public_key | default('') }}"
  nodes: "{{ [groups[conclave_group] | length - 1, 1] | max }}"
conclave_options: >-
  --name {{ conclave_assembly.name | quote }} --timeout {{ conclave_timeout | quote }} --json
  {% for option, value in conclave_settings.items() %} --{{ option }} {{ value | quote }}{% endfor %}

# How the control machine reaches the cluster with the operator's key.
conclave_ca_file: "{{ conclave_output_directory }}/{{ conclave_assembly.name }}.ca.pem"
conclave_operator_options: >-
  --json --key {{ conclave_operator_key | quote }} --ca {{ conclave_ca_file | quote }}
  {% for state in conclave_states if state.finished %}
  --endpoint {{ (state.record['last-address'] ~ ':' ~ state.record['client-port']) | quote }}
  {% endfor %}

# The hosts of this run, by the state that tasks/survey.yml has found.
conclave_states: "{{ ansible_play_batch | map('extract', hostvars, 'conclave_state') }}"
conclave_members: "{{ conclave_states | selectattr('finished') | map(attribute='host') }}"
conclave_founders: "{{ conclave_states | selectattr('founder') | map(attribute='host') }}"
conclave_newcomers: "{{ ansible_play_batch | reject('in', conclave_members + conclave_founders) }}"
