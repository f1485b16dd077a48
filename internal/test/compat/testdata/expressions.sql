-- Expressions to which ddd072e and eb8a9c4 give different results. They read the ledger of names.sql.

-- The width of a shift, and the direction in which a half is rounded.
SELECT 1 << 40 AS a, 256 >> 34 AS b, 1 << log_index AS c FROM transfers WHERE log_index = 17;
SELECT round(approx(2.5)) AS a, round(approx(-0.5) * 5) AS b;

-- A path after a value of the type json.
SELECT '{"a":{"b":[1,2.50]}}'::json -> '$.a' ->> '$.b[1]' AS x, '{"a b":true}'::jsonb ->> '$."a b"' AS y;
SELECT p, '{"a":[7,8],"0":9}'::json ->> p AS x FROM (VALUES ('$.a[#-1]'), ('$.a[#]'), ('$.a[#-0]'), ('$.a.0'), ('$[0]'), ('$.0'), ('$.b'), ('$.a[0][0]')) v(p) ORDER BY p;

-- An aggregate of an outer query. For eb8a9c4, memo is that of postings.
SELECT (SELECT max(memo) FROM postings WHERE log_index < 20) AS m FROM transfers WHERE log_index < 20;
SELECT source, (SELECT count(memo) FROM postings WHERE log_index < 20) AS n FROM transfers WHERE log_index < 20 GROUP BY source ORDER BY source;
SELECT log_index, (SELECT max(memo) FROM postings p WHERE p.log_index = t.log_index) AS m FROM transfers t WHERE log_index < 20 ORDER BY 1;
SELECT (SELECT max(t.log_index) FROM accounts) AS m FROM transfers t WHERE log_index < 20;
SELECT (SELECT max(t.source) || name FROM accounts WHERE name = 'nobody') AS m FROM transfers t;

-- An alias comes before the column of an outer query.
SELECT (SELECT 5 AS log_index WHERE log_index = 5) AS n FROM transfers WHERE log_index = 17;

-- The digits that strftime prints are a number.
SELECT strftime('%Y%m%d', committed_at) + 1 AS n FROM transfers WHERE log_index = 17;
SELECT strftime('%Y', committed_at) + 1 AS n, 13 - strftime('%m', committed_at) AS m FROM transfers WHERE log_index = 17;
SELECT strftime('%s', committed_at) - strftime('%s', '2026-01-01') AS n FROM transfers WHERE log_index = 17;
SELECT strftime('%j', committed_at) * 2 AS n, strftime('%s', committed_at) % 7 AS m FROM transfers WHERE log_index = 17;
SELECT round((31 - strftime('%d', committed_at)) / 8, 2) AS n, round((strftime('%m', committed_at) + 2) / 4, 1) AS m FROM transfers WHERE log_index = 17;
