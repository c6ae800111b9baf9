-- A ballot for pgbench: a voter of 32 random bytes, in one of 16 polls.
\set p random(1, 16)
\set v random(1, 2000000000)
INSERT INTO votes (proposal, voter, body)
SELECT :p, decode(md5(:v::text) || md5((:v + 1)::text), 'hex'), decode(repeat(md5(:v::text), 12), 'hex')
ON CONFLICT (proposal, voter) DO NOTHING;
