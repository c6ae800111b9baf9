---
argument_specs:
  main:
    short_description: Run Conclave assemblies on a group of hosts
    options:
      conclave_assemblies:
        description: The assemblies. Each runs on every host of the group.
        type: list
        elements: dict
        required: true
        options:
          name:
            description: The assembly's name, in lower-case letters, digits and hyphens.
            required: true
          cluster:
            description: >-
              The cluster's id, which the role prints after founding. With it, the role never
              founds the assembly again, and refuses a host that belongs to another cluster.
          officer:
            description: The member id of the first officer. Only used for founding.
          officer_name:
            description: The first officer's name. Only used for founding.
          reads:
            description: Who may read, by default members. Only used for founding.
            choices: [members, public]
          operator:
            description: The member id of an operator, who can add hosts. Only used for founding.
          operator_public_key:
            description: That operator's public key, as C(conclave key show --public) prints it.
          site:
            description: The address of the web pages, such as C(https://vote.example.org).
          port_offset:
            description: >-
              Added to the ports 7101 (nodes), 7201 (clients), 7301 (metrics of the node) and 7401
              (metrics of the gateway). It is 0 by default, and must differ between assemblies.
            type: int
          web_listen:
            description: Where the gateway listens, as IP:PORT. By default at the site's port.
          certificate:
            description: The path of the gateway's certificate on the host.
          certificate_key:
            description: The path of that certificate's key on the host.
          acme:
            description: Get the gateway's certificate by ACME, with this contact address.
          acme_server:
            description: The directory of the ACME server.
          proxies:
            description: Serve plain HTTP to reverse proxies in these networks, with commas.
          mail_relay:
            description: >-
              Send mail through C(smtps://HOST:PORT), C(smtp://HOST:PORT) or C(sendmail). An empty
              value turns mail off.
          mail_relay_ca:
            description: The path on the first host of certificates that verify the relay.
          mail_from:
            description: The sender of mails.
          mail_reply_to:
            description: Where answers to mails go.
          mail_zone:
            description: The time zone of mails to members who have none.
          officer_mail:
            description: Gets the test mails, and becomes the first officer's address at the founding.
      conclave_relay_logins:
        description: The logins at the mail relays as USER:PASSWORD, by assembly. Keep them in a vault.
        type: dict
        default: {}
        no_log: true
      conclave_group:
        description: The inventory group of all hosts of these assemblies.
        default: conclave
      conclave_package:
        description: >-
          The Debian package, as a file on the control machine. If this is empty, the latest
          package C(conclave) comes from the hosts' apt sources.
        default: ""
      conclave_address:
        description: The name or IP address at which the other hosts and clients reach this host.
        default: auto
      conclave_metrics_address:
        description: >-
          The IPv4 address at which this host serves metrics and probes. They have neither
          encryption nor authentication, so choose an address in a private network.
        default: 127.0.0.1
      conclave_node_exporter:
        description: Install Prometheus's node exporter, which serves the results of the backups.
        type: bool
        default: true
      conclave_operator_key:
        description: >-
          An operator's key file on the control machine. With it, the role makes tokens for new hosts
          and changes site, certificate and mail, by running C(conclave) there.
          The key is never sent to a host.
        default: ""
      conclave_tokens:
        description: Tokens from C(conclave cluster token), by assembly, instead of that key.
        type: dict
        default: {}
      conclave_output_directory:
        description: >-
          Where the control machine stores the first officer's invitation (NAME.invitation) and the
          certificate of the cluster's CA (NAME.ca.pem). By default beside the inventory.
      conclave_hold_raise:
        description: >-
          Keeps the state machine version of all assemblies, so that the hosts can go back to the
          previous release after an upgrade.
        type: bool
        default: false
      conclave_timeout:
        description: How long a host waits for the cluster when it joins or restarts.
        default: 5m
