# 5 nodes on one machine, each in a container with an address of its own. Before the first start, in this directory:
#
#   docker build -t conclave:0.1.0 -f Dockerfile ../..
#   conclave init --name example --chair alice --key alice.key --out made5 \
#       --node 1=172.30.0.11:7101,172.30.0.11:7201 \
#       --node 2=172.30.0.12:7101,172.30.0.12:7201 \
#       --node 3=172.30.0.13:7101,172.30.0.13:7201 \
#       --node 4=172.30.0.14:7101,172.30.0.14:7201 \
#       --node 5=172.30.0.15:7101,172.30.0.15:7201
#   sudo chown 999:999 made5/node?.key made5/certs/node?.key    # 999 is the user in the container
#   sudo chown -R 999:999 made5/trustee?
#   sudo install -d -o 999 -g 999 made5/started
#
# `conclave init` also makes certificates, because only loopback connections may be unencrypted. Then:
#
#   docker compose -p conclave5 -f compose5.yml up -d
#   conclave --ca made5/certs/ca.pem --endpoint 172.30.0.11:7201 status
#
# A node whose volume was lost cannot return under its old id, because it has forgotten its votes. Each node notes in
# made5/started that it has run, and then refuses to start on an empty volume. So `down --volumes` ends the cluster for good.
x-node: &node
  image: conclave:0.1.0
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  ulimits:
    nofile: 65536
  healthcheck:
    test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/7301 && printf "GET /livez HTTP/1.0\r\n\r\n" >&3 && grep -q "200 OK" <&3']
    interval: 10s
    timeout: 5s
    start_period: 60s

# The trustees of sealed and secret polls join the cluster at their first start. Whoever runs this machine can read all ballots
# (docs/operating/TRUSTEES.md). Back up made5/trusteeN/secret, and nothing else in these directories.
x-trustee: &trustee
  image: conclave:0.1.0
  entrypoint: [conclave, trustee, run, /made/trustee]
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  networks: [cluster]

services:
  node1:
    <<: *node
    entrypoint: [conclaved, --node-id, '1', --node-key, /made/node1.key, --bootstrap, /made/genesis, --http-address, '0.0.0.0:7301',
                 --tls-ca, /made/certs/ca.pem, --tls-certificate, /made/certs/node1.pem, --tls-key, /made/certs/node1.key]
    volumes: ['node1:/var/lib/conclave', './made5/genesis:/made/genesis:ro', './made5/certs/ca.pem:/made/certs/ca.pem:ro',
              './made5/certs/node1.pem:/made/certs/node1.pem:ro', './made5/certs/node1.key:/made/certs/node1.key:ro',
              './made5/node1.key:/made/node1.key:ro', './made5/started:/made/started']
    networks:
      cluster: { ipv4_address: 172.30.0.11 }
  node2:
    <<: *node
    entrypoint: [conclaved, --node-id, '2', --node-key, /made/node2.key, --bootstrap, /made/genesis, --http-address, '0.0.0.0:7301',
                 --tls-ca, /made/certs/ca.pem, --tls-certificate, /made/certs/node2.pem, --tls-key, /made/certs/node2.key]
    volumes: ['node2:/var/lib/conclave', './made5/genesis:/made/genesis:ro', './made5/certs/ca.pem:/made/certs/ca.pem:ro',
              './made5/certs/node2.pem:/made/certs/node2.pem:ro', './made5/certs/node2.key:/made/certs/node2.key:ro',
              './made5/node2.key:/made/node2.key:ro', './made5/started:/made/started']
    networks:
      cluster: { ipv4_address: 172.30.0.12 }
  node3:
    <<: *node
    entrypoint: [conclaved, --node-id, '3', --node-key, /made/node3.key, --bootstrap, /made/genesis, --http-address, '0.0.0.0:7301',
                 --tls-ca, /made/certs/ca.pem, --tls-certificate, /made/certs/node3.pem, --tls-key, /made/certs/node3.key]
    volumes: ['node3:/var/lib/conclave', './made5/genesis:/made/genesis:ro', './made5/certs/ca.pem:/made/certs/ca.pem:ro',
              './made5/certs/node3.pem:/made/certs/node3.pem:ro', './made5/certs/node3.key:/made/certs/node3.key:ro',
              './made5/node3.key:/made/node3.key:ro', './made5/started:/made/started']
    networks:
      cluster: { ipv4_address: 172.30.0.13 }
  node4:
    <<: *node
    entrypoint: [conclaved, --node-id, '4', --node-key, /made/node4.key, --bootstrap, /made/genesis, --http-address, '0.0.0.0:7301',
                 --tls-ca, /made/certs/ca.pem, --tls-certificate, /made/certs/node4.pem, --tls-key, /made/certs/node4.key]
    volumes: ['node4:/var/lib/conclave', './made5/genesis:/made/genesis:ro', './made5/certs/ca.pem:/made/certs/ca.pem:ro',
              './made5/certs/node4.pem:/made/certs/node4.pem:ro', './made5/certs/node4.key:/made/certs/node4.key:ro',
              './made5/node4.key:/made/node4.key:ro', './made5/started:/made/started']
    networks:
      cluster: { ipv4_address: 172.30.0.14 }
  node5:
    <<: *node
    entrypoint: [conclaved, --node-id, '5', --node-key, /made/node5.key, --bootstrap, /made/genesis, --http-address, '0.0.0.0:7301',
                 --tls-ca, /made/certs/ca.pem, --tls-certificate, /made/certs/node5.pem, --tls-key, /made/certs/node5.key]
    volumes: ['node5:/var/lib/conclave', './made5/genesis:/made/genesis:ro', './made5/certs/ca.pem:/made/certs/ca.pem:ro',
              './made5/certs/node5.pem:/made/certs/node5.pem:ro', './made5/certs/node5.key:/made/certs/node5.key:ro',
              './made5/node5.key:/made/node5.key:ro', './made5/started:/made/started']
    networks:
      cluster: { ipv4_address: 172.30.0.15 }
  trustee1:
    <<: *trustee
    volumes: ['./made5/trustee1:/made/trustee']
  trustee2:
    <<: *trustee
    volumes: ['./made5/trustee2:/made/trustee']
  trustee3:
    <<: *trustee
    volumes: ['./made5/trustee3:/made/trustee']
  trustee4:
    <<: *trustee
    volumes: ['./made5/trustee4:/made/trustee']
  trustee5:
    <<: *trustee
    volumes: ['./made5/trustee5:/made/trustee']

volumes:
  node1: {}
  node2: {}
  node3: {}
  node4: {}
  node5: {}

networks:
  cluster:
    ipam:
      config: [{ subnet: 172.30.0.0/24 }]
