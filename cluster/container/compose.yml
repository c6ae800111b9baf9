# A cluster on one machine: three nodes with their trustees, a gateway, a mailer, backups, and Prometheus with the alerts. In this directory:
#
#   echo OFFICER=alice >.env
#   docker compose up --build --detach
#   docker compose run --rm setup1 invitation    # prints the first officer's link to https://localhost:8443
#
# COMPOSE_PROFILES=five in .env adds two nodes. docs/operating/CONTAINERS.md has the other settings, and says how to replace a lost volume.
name: conclave

x-container: &container
  image: conclave:local
  pull_policy: never  # the service setup1 builds it
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']

x-health: &health
  interval: 10s
  timeout: 5s
  start_period: 60s

# Runs `conclave host found` for node1, and `conclave host join` for the others. The join token is in the volume `token`.
x-setup: &setup
  <<: *container
  restart: 'no'
  entrypoint: [conclave-container]
  command:
    - setup
    - --site=${SITE:-https://localhost:8443}
    - --web-listen=0.0.0.0:8443
    - --proxies=${PROXIES:-}
    - --
    - --name=${ASSEMBLY:-conclave}
    - --officer=${OFFICER:?set OFFICER in .env to the member id of the first officer}
    - --reads=${READS:-members}
    - --nodes=10
    - --for=365d

x-first-hosts: &first-hosts
  CONCLAVE_FIRST_HOSTS: node1 node2 node3

x-endpoints: &endpoints
  CONCLAVE_ENDPOINTS: node1:7201,node2:7201,node3:7201

x-offsite: &offsite
  COPY_TO: ${COPY_TO:-}
  COPY_CONFIG: ${COPY_CONFIG:-}

x-node: &node
  <<: *container
  entrypoint: [conclaved, --config, /data/node/conclaved.ini]
  healthcheck:
    <<: *health
    test: [CMD, curl, --silent, --fail, 'http://127.0.0.1:7301/readyz']

# Anybody who controls this machine controls all trustees, and can read sealed and secret ballots (docs/guides/HIDDEN_VOTES.md).
# So CONCLAVE_ONE_PLATFORM lets the only backup take the key shares of all trustees.
x-trustee: &trustee
  <<: *container
  entrypoint: [conclave, trustee, run, /data/trustee]
  environment: {<<: *endpoints, CONCLAVE_ONE_PLATFORM: 'yes'}

services:
  setup1:
    <<: *setup
    environment:
      <<: [*first-hosts, *offsite]
      CONCLAVE_ADDRESS: node1
      CONCLAVE_RESTORE: ${RESTORE:-}
      CONCLAVE_RESTORE_KEY: ${RESTORE_KEY:-}
    build: {context: ../.., dockerfile: cluster/container/Dockerfile}
    volumes: ['host1:/data', 'node1:/data/node', 'trustee1:/data/trustee', 'token:/token',
              'web:/data/web', 'mail:/data/mail', 'backup:/data/backup', 'backups:/backups:ro', 'tmp:/var/tmp']
  node1:
    <<: *node
    environment:
      CONCLAVE_HOLD_RAISE: ${CONCLAVE_HOLD_RAISE:-0}  # one node holds it for the whole cluster
      CONCLAVE_NODE_SERVICES: gateway,mailer,backup  # they have the first host's key, and so report to this node
    volumes: ['node1:/data/node']
    depends_on: &after-setup1 {setup1: {condition: service_completed_successfully}}
  trustee1:
    <<: *trustee
    volumes: ['trustee1:/data/trustee']
    depends_on: *after-setup1

  setup2:
    <<: *setup
    environment: {<<: *first-hosts, CONCLAVE_ADDRESS: node2}
    volumes: ['host2:/data', 'node2:/data/node', 'trustee2:/data/trustee', 'token:/token:ro']
  node2:
    <<: *node
    volumes: ['node2:/data/node']
    depends_on: &after-setup2 {setup2: {condition: service_completed_successfully}}
  trustee2:
    <<: *trustee
    volumes: ['trustee2:/data/trustee']
    depends_on: *after-setup2

  setup3:
    <<: *setup
    environment: {<<: *first-hosts, CONCLAVE_ADDRESS: node3}
    volumes: ['host3:/data', 'node3:/data/node', 'trustee3:/data/trustee', 'token:/token:ro']
  node3:
    <<: *node
    volumes: ['node3:/data/node']
    depends_on: &after-setup3 {setup3: {condition: service_completed_successfully}}
  trustee3:
    <<: *trustee
    volumes: ['trustee3:/data/trustee']
    depends_on: *after-setup3

  setup4:
    <<: *setup
    profiles: [five]
    environment: {<<: *first-hosts, CONCLAVE_ADDRESS: node4}
    volumes: ['host4:/data', 'node4:/data/node', 'trustee4:/data/trustee', 'token:/token:ro']
  node4:
    <<: *node
    profiles: [five]
    volumes: ['node4:/data/node']
    depends_on: &after-setup4 {setup4: {condition: service_completed_successfully}}
  trustee4:
    <<: *trustee
    profiles: [five]
    volumes: ['trustee4:/data/trustee']
    depends_on: *after-setup4

  setup5:
    <<: *setup
    profiles: [five]
    environment: {<<: *first-hosts, CONCLAVE_ADDRESS: node5}
    volumes: ['host5:/data', 'node5:/data/node', 'trustee5:/data/trustee', 'token:/token:ro']
  node5:
    <<: *node
    profiles: [five]
    volumes: ['node5:/data/node']
    depends_on: &after-setup5 {setup5: {condition: service_completed_successfully}}
  trustee5:
    <<: *trustee
    profiles: [five]
    volumes: ['trustee5:/data/trustee']
    depends_on: *after-setup5

  web:
    <<: *container
    entrypoint: [conclave-container, gateway]
    environment: {<<: *endpoints, PROXIES: '${PROXIES:-}', PUBLISH: '${PUBLISH:-}'}
    ports: ['${PUBLISH:-${PROXIES:+127.0.0.1:}8443}:8443']  # with PROXIES, the port is not encrypted
    volumes: ['web:/data/web', 'tmp:/var/tmp']
    depends_on: *after-setup1
    healthcheck:
      <<: *health
      test: [CMD, curl, --silent, --fail, 'http://127.0.0.1:7401/readyz']

  # The gateway reaches the mailer through node1. Without RELAY, the mailer is idle.
  mailer:
    <<: *container
    entrypoint: [conclave-container, mailer]
    environment:
      <<: *endpoints
      SITE: ${SITE:-https://localhost:8443}
      RELAY: ${RELAY:-}
      RELAY_LOGIN: ${RELAY_LOGIN:-}
      RELAY_CA: ${RELAY_CA:-}
      MAIL_FROM: ${MAIL_FROM:-}
      OFFICER: ${OFFICER}
      OFFICER_MAIL: ${OFFICER_MAIL:-}
    volumes: ['mail:/data/mail']
    depends_on: *after-setup1

  backup:
    <<: *container
    entrypoint: [conclave-container, backups]
    environment: {<<: [*endpoints, *offsite], CONCLAVE_HAS_MAIL: '${RELAY:-}', CONCLAVE_ONE_PLATFORM: 'yes'}
    volumes: ['backup:/data/backup:ro', 'backups:/backups', 'tmp:/var/tmp']
    depends_on: *after-setup1

  prometheus:
    <<: *container
    image: prom/prometheus:v3.5.0
    pull_policy: missing
    ports: ['127.0.0.1:9090:9090']
    volumes:
      - prometheus:/prometheus
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/rules.yml:/etc/prometheus/rules.yml:ro
      - ./nodes-${COMPOSE_PROFILES:-three}.yml:/etc/prometheus/nodes.yml:ro

volumes:
  host1:
  node1:
  trustee1:
  host2:
  node2:
  trustee2:
  host3:
  node3:
  trustee3:
  host4:
  node4:
  trustee4:
  host5:
  node5:
  trustee5:
  token:
  web:
  mail:  # the members' addresses
  backup:  # the backup's settings and key
  backups:
  tmp:  # temporary files of large reports, and for verifying backups
  prometheus:
