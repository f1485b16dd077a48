-- Queries whose names the columns and tables of eb8a9c4 collide with. They read the single ledger of
-- ddd072e, before the payments of contracts, whose rows are corrected.

-- Columns of an outer query.
SELECT count(*) AS n FROM transfers WHERE log_index < 50 AND EXISTS (SELECT 1 FROM accounts WHERE name = target AND kind = 'transfer');
SELECT log_index, (SELECT count(*) FROM postings WHERE log_index < 20 AND memo IS NOT NULL) AS n FROM transfers WHERE log_index IN (17, 19) ORDER BY 1;
SELECT count(*) AS n FROM transfers WHERE log_index < 50 AND EXISTS (SELECT 1 FROM (SELECT * FROM accounts) a WHERE a.name = target AND kind = 'issue');
WITH a AS (SELECT * FROM accounts) SELECT count(*) AS n FROM transfers WHERE log_index < 50 AND EXISTS (SELECT 1 FROM a WHERE name = target AND kind = 'issue');
SELECT count(*) AS n FROM (SELECT 'x' AS payload) o WHERE EXISTS (SELECT 1 FROM log WHERE log_index = 17 AND payload = 'x');

-- Aliases.
SELECT strftime('%Y', committed_at) AS date FROM transfers WHERE date = '2026' AND log_index < 15;
SELECT strftime('%Y-%m-%d', committed_at, '+1 day') AS date FROM transfers WHERE date = '2026-12-26' AND log_index < 15;
SELECT log_index AS entry FROM transfers WHERE entry = 17;
SELECT name AS kind FROM accounts WHERE kind = 'carol';
SELECT strftime('%H:%M:%f', committed_at) AS date, count(*) AS n FROM transfers WHERE log_index < 20 GROUP BY date ORDER BY 1;
SELECT log_index AS entry, count(*) AS n FROM postings WHERE log_index < 20 GROUP BY entry HAVING entry > 16 ORDER BY entry;
SELECT log_index AS entry FROM transfers WHERE log_index < 16 ORDER BY -entry, log_index;
SELECT *, -log_index AS entry FROM (SELECT log_index FROM transfers WHERE log_index < 16) t ORDER BY entry;
SELECT count(*) AS n FROM (SELECT *, log_index AS entry FROM transfers) t WHERE entry = 18;
SELECT source FROM (SELECT *, -log_index AS entry FROM transfers WHERE log_index < 18 ORDER BY entry, log_index LIMIT 1) t;
SELECT date(committed_at, '+1 day') FROM transfers WHERE date IS NULL AND log_index < 15;

-- Aliases of an outer query, and in another case.
SELECT name AS reference FROM accounts WHERE name IN ('carol', 'alice') AND NOT EXISTS (SELECT 1 FROM postings WHERE account = reference) ORDER BY 1;
SELECT name AS memo FROM accounts WHERE name IN ('carol', 'alice') AND (SELECT count(*) FROM postings WHERE account = memo) > 0 ORDER BY 1;
SELECT name AS entry FROM accounts WHERE name = 'carol' AND EXISTS (SELECT 1 WHERE EXISTS (SELECT 1 FROM postings WHERE account = entry));
SELECT name AS "Kind" FROM accounts WHERE kind = 'carol';
SELECT -log_index AS "Entry" FROM transfers WHERE log_index < 18 ORDER BY entry;
SELECT count(*) AS n FROM (SELECT 'x' AS "Memo") o WHERE EXISTS (SELECT 1 FROM postings WHERE log_index < 20 AND memo = 'x');

-- Ambiguous names.
SELECT kind, count(*) AS n FROM transfers JOIN accounts ON name = source WHERE log_index < 50 GROUP BY kind ORDER BY kind;
SELECT memo FROM transfers JOIN postings USING (log_index) WHERE memo IS NOT NULL ORDER BY memo;
SELECT reference FROM postings JOIN transfers USING (log_index, op) WHERE log_index = 19;
SELECT kind FROM (SELECT * FROM accounts JOIN transfers ON name = source) j WHERE log_index = 17 ORDER BY 1;
WITH p AS (SELECT * FROM postings), q AS (SELECT p.* FROM p) SELECT memo FROM q JOIN transfers t ON t.log_index = q.log_index WHERE t.log_index = 17;
SELECT kind FROM commands JOIN accounts_history USING (log_index) WHERE log_index = 17;

-- NATURAL and USING.
SELECT count(*) AS n FROM transfers NATURAL JOIN accounts WHERE log_index < 20 AND name = source;
SELECT count(*) AS n FROM transfers NATURAL JOIN postings WHERE log_index < 20;
SELECT count(*) AS n FROM (SELECT * FROM accounts) a NATURAL JOIN (SELECT * FROM transfers) t WHERE log_index < 20 AND name = target;
SELECT count(*) AS n FROM accounts a JOIN transfers t ON a.name = t.source JOIN (SELECT 'issue' AS kind) k USING (kind) WHERE log_index < 20;

-- The width of *.
SELECT * FROM transfers WHERE log_index = 17;
SELECT *, 7 AS seven FROM transfers WHERE log_index = 17;
SELECT * FROM transfers JOIN currencies ON name = currency WHERE log_index = 17;
SELECT * FROM (SELECT *, 7 AS seven FROM postings WHERE log_index = 17) p ORDER BY side;
SELECT *, -log_index AS down FROM transfers WHERE log_index < 14 ORDER BY 14, 2;
SELECT * FROM currencies WHERE name = 'JPY' UNION ALL SELECT name, scale, issuer, supply, created_index FROM currencies WHERE name = 'JPY';
WITH c(a, b, c, d, e, f) AS (SELECT *, 7 FROM currencies) SELECT f FROM c WHERE a = 'USD';

-- New tables.
WITH a AS (SELECT count(*) AS n FROM journal), journal AS (SELECT 1 AS x) SELECT n > 1 AS many FROM a;
WITH a AS (SELECT x FROM journal), journal AS (SELECT 1 AS x) SELECT x FROM a;
WITH balances(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM balances WHERE n < 3) SELECT n FROM balances;

-- Only eb8a9c4 has these names.
SELECT date, entry FROM transfers WHERE log_index = 17;
SELECT memo FROM (SELECT * FROM postings) p WHERE log_index = 17;
SELECT count(date) AS n FROM transfers NATURAL JOIN accounts;
SELECT count(*) AS n FROM transfers JOIN postings USING (log_index, memo);
SELECT a.kind FROM accounts a JOIN transfers ON name = source WHERE log_index = 17;
SELECT row_to_json(c) AS whole FROM currencies c WHERE name = 'JPY';

-- No release resolves these.
SELECT date FROM transfers JOIN postings USING (log_index);
SELECT currency FROM transfers JOIN accounts ON name = source;
