-- An empty line separates statements. The files have amounts in cents.
CREATE MACRO units(cents) AS (cents * 0.01)::DECIMAL(18, 2);

CREATE TABLE accounts AS SELECT name, units(balance) AS balance
FROM read_csv('{dir}/accounts.csv', header = false, names = ['name', 'balance']);

CREATE TABLE transfers AS SELECT * REPLACE (units(amount) AS amount)
FROM read_csv('{dir}/transfers.csv', header = false,
  names = ['log_index', 'source', 'target', 'amount', 'memo', 'committed_at']);

CREATE TABLE postings AS
SELECT * REPLACE (units(amount) AS amount, units(balance_after) AS balance_after)
FROM read_csv('{dir}/postings.csv', header = false,
  names = ['log_index', 'account', 'side', 'amount', 'balance_after', 'date']);

CREATE TABLE commands AS
FROM read_csv('{dir}/commands.csv', header = false, names = ['log_index', 'client', 'request_id']);

CHECKPOINT;
