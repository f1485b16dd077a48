-- An empty line separates statements. Amounts stay in cents.
CREATE TABLE accounts (name TEXT PRIMARY KEY, balance INTEGER) WITHOUT ROWID;

CREATE TABLE transfers (log_index INTEGER PRIMARY KEY, source TEXT, target TEXT, amount INTEGER,
  memo TEXT, committed_at TEXT);

CREATE TABLE postings (log_index INTEGER, account TEXT, side TEXT, amount INTEGER,
  balance_after INTEGER, date TEXT, PRIMARY KEY (account, log_index)) WITHOUT ROWID;

CREATE TABLE commands (log_index INTEGER PRIMARY KEY, client TEXT, request_id INTEGER);

.import --csv '{dir}/accounts.csv' accounts
.import --csv '{dir}/transfers.csv' transfers
.import --csv '{dir}/postings.csv' postings
.import --csv '{dir}/commands.csv' commands
ANALYZE;
