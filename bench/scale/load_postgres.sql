-- An empty line separates statements. The files have amounts in cents.
CREATE EXTENSION file_fdw;

CREATE SERVER files FOREIGN DATA WRAPPER file_fdw;

CREATE FOREIGN TABLE accounts_csv (name text COLLATE "C", balance numeric)
SERVER files OPTIONS (filename '{dir}/accounts.csv', format 'csv');

CREATE FOREIGN TABLE transfers_csv (log_index bigint, source text COLLATE "C",
  target text COLLATE "C", amount numeric, memo text COLLATE "C", committed_at timestamp)
SERVER files OPTIONS (filename '{dir}/transfers.csv', format 'csv');

CREATE FOREIGN TABLE postings_csv (log_index bigint, account text COLLATE "C",
  side text COLLATE "C", amount numeric, balance_after numeric, date date)
SERVER files OPTIONS (filename '{dir}/postings.csv', format 'csv');

CREATE FOREIGN TABLE commands_csv (log_index bigint, client text COLLATE "C", request_id bigint)
SERVER files OPTIONS (filename '{dir}/commands.csv', format 'csv');

CREATE TABLE accounts AS SELECT name, balance * 0.01 AS balance FROM accounts_csv;

CREATE TABLE transfers AS
SELECT log_index, source, target, amount * 0.01 AS amount, memo, committed_at FROM transfers_csv;

CREATE TABLE postings AS
SELECT log_index, account, side, amount * 0.01 AS amount, balance_after * 0.01 AS balance_after,
  date
FROM postings_csv;

CREATE TABLE commands AS SELECT * FROM commands_csv;

ALTER TABLE accounts ADD PRIMARY KEY (name);

ALTER TABLE transfers ADD PRIMARY KEY (log_index);

ALTER TABLE postings ADD PRIMARY KEY (account, log_index);

ALTER TABLE commands ADD PRIMARY KEY (log_index);

VACUUM ANALYZE accounts, transfers, postings, commands;

CHECKPOINT;
