-- tables
SELECT name, currency, balance FROM accounts
SELECT * FROM accounts ORDER BY name, currency
SELECT * FROM transfers ORDER BY log_index DESC LIMIT 2
SELECT name FROM public.accounts ORDER BY currency, name DESC
SELECT name, currency FROM accounts ORDER BY currency DESC, name
SELECT "name" AS "The Name", balance Total FROM accounts WHERE name = 'ann'
TABLE accounts
-- amounts
SELECT balance * 2, balance + 0.1, -balance, balance / 4, balance - 1 FROM accounts
SELECT sum(balance), count(*), max(balance), min(balance), avg(balance) FROM accounts WHERE currency = 'USD'
SELECT currency, sum(balance) FROM accounts GROUP BY currency ORDER BY 2 DESC, 1
SELECT currency, count(DISTINCT name), sum(balance) AS total FROM accounts GROUP BY 1 HAVING sum(balance) = 0
SELECT round(balance, 1), trunc(balance), ceil(balance), floor(balance), abs(balance), sign(balance) FROM accounts
SELECT balance::int, balance::bigint, balance::numeric(10,1), balance::float8, balance::text FROM accounts WHERE name = 'été'
SELECT CAST(balance AS integer), CAST(balance AS double precision) FROM accounts
SELECT 7/2, -7/2, 7%3, -7%3, 7.0/2, 1 + 2 * 3, (1 + 2) * 3, 2 - (3 - 4), - (-1)
SELECT div(7, 2), mod(7, 3), 0.1 + 0.2, 1e3, 12345678901
SELECT greatest(1, 2, 3), least(1, NULL, 3), greatest(NULL, 2), coalesce(NULL, 5), nullif(1, 1)
SELECT greatest(balance, 5), least(balance, 5) FROM accounts
SELECT '5'::int + 1, 2.5::int, 3.5::int, -2.5::int, '2.50'::numeric
SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY log_index) FROM transfers
-- text
SELECT name FROM accounts WHERE name LIKE 'a%'
SELECT name FROM accounts WHERE name LIKE 'A%' OR name LIKE 'b%'
SELECT name FROM accounts WHERE name ILIKE 'A%' OR name ILIKE 'É%'
SELECT name FROM accounts WHERE name LIKE 'a\_b\%' OR name LIKE '_o_'
SELECT name FROM accounts WHERE name NOT LIKE '%n%' AND name NOT ILIKE '%B%'
SELECT name FROM accounts WHERE name LIKE 'a#_b#%' ESCAPE '#'
SELECT name FROM accounts WHERE name ~ '^[a-z]+$' OR name ~* '^BOB$'
SELECT name FROM accounts WHERE name !~ 'n' AND name !~* 'B'
SELECT upper(name), lower(name), length(name), char_length(name), octet_length(name) FROM accounts
SELECT substring(name from 2), substring(name from 0 for 3), substr(name, 2, 1), substring(name, 1, 2), substr(name, -1, 4) FROM accounts
SELECT left(name, 2), right(name, 2), left(name, -1), right(name, -1), left(name, 0), right(name, 0) FROM accounts
SELECT position('n' in name), strpos(name, 'b'), replace(name, 'n', 'm'), trim(both 'a' from name), ltrim(name, 'a'), btrim('  x ') FROM accounts
SELECT name || '/' || currency, concat(name, NULL, '-', currency), concat_ws(',', name, NULL, currency) FROM accounts
SELECT 'a' || 1, 'it''s', E'a\tb', $$x$$, ascii('a'), chr(65)
SELECT starts_with(name, 'a'), name < 'b', name IN ('ann', 'Bob'), name = ANY('{ann,Bob}'), name <> ALL(ARRAY['ann']) FROM accounts
SELECT string_agg(name, ',' ORDER BY name) FROM accounts WHERE currency = 'USD'
SELECT 'x'::text, 'x'::varchar(10), 'abcdef'::varchar(3), 5::text, true::text, NULL::text
-- conditions
SELECT name FROM accounts WHERE currency IS NULL
SELECT name, currency IS NOT NULL, currency IS DISTINCT FROM 'USD', NOT (balance > 5) FROM accounts
SELECT name FROM accounts WHERE balance BETWEEN 0 AND 50 AND name NOT IN ('ann')
SELECT name FROM accounts WHERE balance BETWEEN SYMMETRIC 50 AND 0
SELECT name FROM accounts a WHERE EXISTS (SELECT 1 FROM transfers t WHERE t.source = a.name)
SELECT name, CASE WHEN balance > 50 THEN 'rich' WHEN balance > 0 THEN 'some' ELSE 'none' END FROM accounts
SELECT CASE currency WHEN 'USD' THEN 1 WHEN 'EUR' THEN 2 END AS n FROM accounts
SELECT true, false, NULL::bool, true AND NULL, true OR NULL, NOT true
SELECT 't'::bool, 'off'::boolean, 1::bool, (1 = 1) = 't', (1 = 2) IS TRUE, (1 = 2) IS NOT TRUE
-- joins and queries in queries
SELECT t.source, a.balance FROM transfers t JOIN accounts a ON a.name = t.source AND a.currency = t.currency
SELECT * FROM (SELECT name, balance FROM accounts) AS s WHERE s.balance > 1
SELECT a.name, t.amount FROM accounts a LEFT JOIN transfers t ON t.target = a.name AND t.currency = a.currency ORDER BY t.amount, a.name
SELECT x.n, x.v FROM (VALUES (1, 'a'), (2, 'b')) AS x(n, v)
WITH s(n, b) AS (SELECT name, balance FROM accounts) SELECT n FROM s WHERE b > 0
WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t WHERE n < 5) SELECT sum(n) FROM t
SELECT name FROM accounts UNION SELECT target FROM transfers
SELECT name FROM accounts INTERSECT SELECT source FROM transfers
(SELECT 1 AS a) UNION ALL (SELECT 2) EXCEPT SELECT 3
SELECT 1 UNION SELECT 2 INTERSECT SELECT 2
SELECT (SELECT max(balance) FROM accounts WHERE currency = 'USD'), (SELECT count(*) FROM transfers) AS n
SELECT * FROM (SELECT 1 AS one, 'Bob' AS name) b JOIN accounts USING (name)
SELECT n FROM generate_series(1, 3) AS n
SELECT n * 2 FROM generate_series(1, 10, 3) n
SELECT DISTINCT source FROM transfers
SELECT name FROM accounts ORDER BY name OFFSET 1 FETCH FIRST 2 ROWS ONLY
SELECT name FROM accounts ORDER BY name LIMIT ALL OFFSET 3
SELECT name, row_number() OVER (ORDER BY name, currency), sum(balance) OVER (PARTITION BY currency) FROM accounts
SELECT log_index, lag(log_index) OVER (ORDER BY log_index), rank() OVER w FROM transfers WINDOW w AS (ORDER BY source)
-- times
SELECT date_trunc('day', committed_at) = date_trunc('day', now()), committed_at <= now() FROM transfers
SELECT committed_at::date = current_date, committed_at > now() - interval '1 day', committed_at < now() + interval '1 hour' FROM transfers
SELECT committed_at::text, committed_at || '' FROM transfers
SELECT date_trunc('year', t), date_trunc('quarter', t), date_trunc('month', t), date_trunc('week', t), date_trunc('day', t) FROM (VALUES (timestamp '2026-03-31 12:34:56.789'), (timestamp '2024-02-29 00:00:00'), (timestamp '2023-12-31 23:59:59')) v(t)
SELECT date_trunc('hour', t), date_trunc('minute', t), date_trunc('second', t) FROM (VALUES (timestamp '2026-03-31 12:34:56.789')) v(t)
SELECT extract(year from t), extract(month from t), extract(day from t), extract(hour from t), extract(minute from t), extract(second from t), extract(epoch from t) FROM (VALUES (timestamp '2026-03-31 12:34:06.789'), (timestamp '2024-02-29 00:00:00')) v(t)
SELECT extract(dow from t), extract(isodow from t), extract(doy from t), extract(week from t), extract(quarter from t), extract(isoyear from t) FROM (VALUES (timestamp '2026-03-29 12:34:06.789'), (timestamp '2024-12-30 00:00:00'), (timestamp '2021-01-03 00:00:00')) v(t)
SELECT date_part('year', t), date_part('second', t) FROM (VALUES (timestamp '2026-03-31 12:34:06.5')) v(t)
SELECT t + interval '1 month', t - interval '1 month', t + interval '1 year 2 days', t - interval '90 minutes', t + interval '1 day 02:03:04' FROM (VALUES (timestamp '2026-01-31 12:34:56.789'), (timestamp '2024-03-31 01:00:00')) v(t)
SELECT t + 3 * interval '1 day', t - interval '1 week' * 2, t + '2 days'::interval FROM (VALUES (timestamp '2026-01-31 12:34:56')) v(t)
SELECT date '2026-03-31', date '2026-03-31' + 1, date '2026-03-01' - 1, date '2026-03-31' - date '2026-03-01'
SELECT timestamp '2026-03-31 10:00:00'::date, '2026-03-31'::timestamp, date '2026-03-31' + interval '1 day'
SELECT to_char(t, 'YYYY-MM-DD HH24:MI:SS'), to_char(t, 'YYYY-MM'), to_char(t, 'IYYY-IW') FROM (VALUES (timestamp '2026-03-31 12:34:56')) v(t)
SELECT extract(epoch from (b - a)) / 3600 FROM (VALUES (timestamp '2026-03-31 12:00:00', timestamp '2026-04-01 12:30:00')) v(a, b)
SELECT timestamptz '2026-03-31 12:00:00+02', timestamptz '2026-03-31 12:00:00Z' AT TIME ZONE 'UTC'
SELECT to_timestamp(1774915200), make_date(2026, 3, 5)
SELECT count(*) FROM transfers WHERE committed_at >= date '2026-01-01' AND committed_at < '2100-01-01'
SELECT date_trunc('month', committed_at) = date_trunc('month', now()) AS m, count(*) FROM transfers GROUP BY 1
-- as tools write it
SELECT "public"."accounts"."currency" AS "currency", SUM("public"."accounts"."balance") AS "sum" FROM "public"."accounts" GROUP BY "public"."accounts"."currency" ORDER BY "public"."accounts"."currency" ASC
SELECT "source"."name" AS "name", COUNT(*) AS "count" FROM (SELECT "public"."accounts"."name" AS "name" FROM "public"."accounts" WHERE "public"."accounts"."balance" > 0) AS "source" GROUP BY "source"."name" ORDER BY "source"."name" ASC LIMIT 2000
SELECT CAST(DATE_TRUNC('month', "public"."transfers"."committed_at") AS DATE) = CAST(DATE_TRUNC('month', NOW()) AS DATE) AS "m" FROM "public"."transfers"
SELECT floor(extract(epoch from committed_at)/3600)*3600 > 0 AS "time", sum(amount) FROM transfers WHERE currency = 'USD' AND committed_at BETWEEN '2026-01-01T00:00:00Z' AND '2100-01-01T00:00:00Z' GROUP BY 1 ORDER BY 1
-- what people write
SELECT name, balance::numeric / 3 > 1 FROM accounts
SELECT count(*) FILTER (WHERE balance > 0), count(currency), bool_and(balance > -1000), bool_or(balance > 90) FROM accounts
SELECT min(name), max(name), min(committed_at) <= max(committed_at) FROM transfers, accounts
SELECT name, (balance > 10)::text, (balance > 10)::int FROM accounts
SELECT round(7), round(7.5), round(-7.5), round(2.345, 2), ceil(7), trunc(7.9), trunc(-7.9)
SELECT name FROM accounts WHERE (name, currency) = ('ann', 'USD')
SELECT name FROM accounts WHERE (name, currency) IN (SELECT target, currency FROM transfers)
SELECT name FROM accounts WHERE name > 'a' AND name <= 'b' ORDER BY name DESC, currency
SELECT target, sum(amount) AS paid FROM transfers WHERE currency = 'USD' GROUP BY target ORDER BY paid DESC, target
SELECT a.name FROM accounts a, transfers t WHERE a.name = t.source AND t.amount > 5
SELECT memo, coalesce(memo, 'none'), memo IS NULL FROM transfers ORDER BY memo, log_index
SELECT memo FROM transfers ORDER BY memo DESC NULLS LAST, log_index
SELECT upper(left(name, 1)) || substr(name, 2) FROM accounts
SELECT 1 = 1 AS "x y", 'a' "select", 2 three
SELECT -5 % 3, 5 & 3, 5 | 3, 1 << 3, ~1
SELECT 1.10, 1.0, 0.50::numeric(5,2), 100::numeric
SELECT name, balance FROM accounts ORDER BY balance DESC, name
SELECT currency FROM accounts GROUP BY currency ORDER BY currency
SELECT currency FROM accounts GROUP BY currency ORDER BY currency DESC
SELECT sum(balance) FROM accounts WHERE name = 'nobody'
SELECT count(*) FROM accounts WHERE name = 'nobody'
SELECT ' x '::text = ' x ', 'a' = 'a ', '' = '', '' IS NULL
SELECT now() = now(), current_timestamp = now()
-- Superset
SELECT DATE_TRUNC('day', committed_at) IS NOT NULL AS __timestamp, sum(amount) AS "SUM(amount)" FROM public.transfers WHERE currency = 'USD' AND committed_at >= TO_TIMESTAMP('2026-01-01 00:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US') AND committed_at < TO_TIMESTAMP('2100-01-01 00:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US') GROUP BY DATE_TRUNC('day', committed_at) ORDER BY "SUM(amount)" DESC LIMIT 10000
SELECT count(*) AS count FROM (SELECT name FROM accounts) AS virtual_table LIMIT 50000
-- Tableau
SELECT CAST("accounts"."name" AS TEXT) AS "name", SUM("accounts"."balance") AS "sum:balance:ok" FROM "public"."accounts" "accounts" WHERE "accounts"."currency" = 'USD' GROUP BY 1
SELECT (CASE WHEN (CAST("accounts"."currency" AS TEXT) = 'USD') THEN 1 ELSE 0 END) AS "x", COUNT(1) AS "cnt" FROM "public"."accounts" "accounts" GROUP BY 1 HAVING (COUNT(1) > 0)
SELECT CAST(TRUNC(EXTRACT(YEAR FROM t)) AS INTEGER) AS "yr:t:ok" FROM (VALUES (timestamp '2026-03-31 12:34:06.5')) v(t)
SELECT DATE_TRUNC( 'MONTH', CAST(t AS DATE) ) AS "tmn" FROM (VALUES (timestamp '2026-03-31 12:34:06.5')) v(t)
-- Power BI
select "$Table"."name" as "name", "$Table"."balance" as "balance" from "public"."accounts" "$Table" order by "$Table"."name", 2 limit 1000
select "rows"."currency" as "currency", sum("rows"."balance") as "a0" from (select "_"."currency", "_"."balance" from "public"."accounts" "_" where "_"."currency" = 'USD') "rows" group by "currency"
-- Metabase
SELECT (CAST(DATE_TRUNC('week', (t + INTERVAL '1 day')) AS timestamp) + INTERVAL '-1 day') AS "w", COUNT(*) AS "count" FROM (VALUES (timestamp '2026-03-31 12:34:06.5')) v(t) GROUP BY (CAST(DATE_TRUNC('week', (t + INTERVAL '1 day')) AS timestamp) + INTERVAL '-1 day') ORDER BY 1 ASC
SELECT COUNT(*) AS "count" FROM "public"."transfers" WHERE ("public"."transfers"."committed_at" >= CAST((CAST(NOW() AS timestamp) + (INTERVAL '-30 day')) AS date)) AND ("public"."transfers"."committed_at" < CAST((CAST(NOW() AS timestamp) + INTERVAL '1 day') AS date))
SELECT COUNT(*) FROM transfers WHERE committed_at >= DATE_TRUNC('month', NOW()) AND committed_at < (DATE_TRUNC('month', NOW()) + INTERVAL '1 month')
SELECT FLOOR((balance / 12.5)) * 12.5 AS "balance", COUNT(*) AS "count" FROM accounts GROUP BY FLOOR((balance / 12.5)) * 12.5 ORDER BY 1 ASC
SELECT SUM(CASE WHEN balance > 0 THEN balance ELSE 0.0 END) AS "sum", CAST(COUNT(*) AS DOUBLE PRECISION) / 2 AS h FROM accounts WHERE currency = 'USD'
SELECT "name" FROM accounts WHERE (LOWER("name") LIKE '%an%') AND (("currency" <> 'EUR') OR ("currency" IS NULL))
SELECT timezone('UTC', t) IS NOT NULL, t::timestamptz AT TIME ZONE 'UTC' FROM (VALUES (timestamp '2026-03-31 12:34:06.5')) v(t)
SELECT DISTINCT ON (source) source, log_index, amount FROM transfers ORDER BY source, log_index DESC
SELECT DISTINCT ON (currency) currency, name FROM accounts WHERE currency IS NOT NULL ORDER BY currency, balance DESC
SELECT d::date FROM generate_series('2026-01-30'::timestamp, '2026-02-02'::timestamp, interval '1 day') AS d
SELECT d, count(t.log_index) FROM generate_series(date '2026-01-30', date '2026-02-02', '1 day') AS d LEFT JOIN transfers t ON date_trunc('day', t.committed_at) = d GROUP BY d
SELECT count(*) OVER () AS total, name FROM accounts ORDER BY name, currency LIMIT 1
SELECT name, balance FROM accounts WHERE balance > (SELECT avg(balance) FROM accounts WHERE currency = 'USD') AND currency = 'USD'
SELECT split_part(name, 'n', 1), split_part(name, 'n', -1), split_part(name, 'x', 2) FROM accounts
-- texts in quotes beside values that are computed
SELECT name FROM accounts WHERE length(name) IN ('4', '5') OR length(name) = ANY('{4,5}') OR length(name) BETWEEN '10' AND '20'
SELECT length(name) IS DISTINCT FROM '3', nullif(length(name), '3'), greatest(length(name), '10'), CASE length(name) WHEN '3' THEN 'three' ELSE 'other' END FROM accounts
SELECT x FROM (VALUES (1), (2), (30)) v(x) WHERE x <> ALL('{2,30}'::int[]) OR x IN ('30')
SELECT (length(name), name) = ('3', 'ann'), 5 + CASE WHEN name = 'ann' THEN 1 ELSE '2' END FROM accounts
SELECT true IN ('t'), true = ANY('{f}'), date '2024-05-31' > '2024-5-3', time '10:00' > '9:00', x::float8 > '1.5' FROM (VALUES (2)) v(x)
-- division: what PostgreSQL gives a fraction
SELECT sum(log_index) / 2, coalesce(sum(log_index), 0) / 4, sum(1) / 4, count(*) / 4, 100 * count(*) / sum(log_index) > 9.5 FROM transfers
SELECT x / 2 FROM (SELECT sum(log_index) AS x FROM transfers) v
SELECT extract(year FROM committed_at) / 10, round(log_index) / 2, sign(log_index) / 2, sum(count(*)) OVER () / 4 FROM transfers GROUP BY committed_at, log_index
-- what * shows of a join
SELECT * FROM (SELECT 'x' AS a, 1 AS id) p JOIN (SELECT 'y' AS b, 1 AS id) q USING (id) JOIN (SELECT 'z' AS c, 1 AS id) r USING (id)
SELECT * FROM (SELECT 'x' AS a, 1 AS id) p RIGHT JOIN (SELECT 'y' AS b, 2 AS id) q USING (id)
SELECT * FROM (VALUES (1, 'a'), (2, 'b')) a(x, y) NATURAL FULL JOIN (VALUES (1, 'b'), (3, 'c')) b(x, z) ORDER BY 1
SELECT * FROM (VALUES (1, 'a'), (2, 'b')) a(x, y) FULL JOIN (VALUES (1, 'b'), (3, 'c')) b(x, z) USING (x), (VALUES (7)) c(x) ORDER BY 1
SELECT a.*, x FROM (VALUES (1, 'a')) a(x, y) NATURAL LEFT JOIN (VALUES (1, 'b')) b(x, z)
-- casts that cut and round
SELECT 'xyz'::char, 'xyz'::char(2), 'xyz'::varchar, '2024-05-31 10:00:00.6'::timestamp(0), timestamp '2024-05-31 10:00+05', timestamptz '2024-05-31 10:00+05'
SELECT name FROM accounts ORDER BY name, currency LIMIT '2' OFFSET NULL
-- numbers as texts
SELECT amount::text > '5', text(amount), amount::text || 'x', amount::text LIKE '%.5%' FROM transfers ORDER BY amount::text, log_index
SELECT max(amount::text), min(log_index::text) FROM transfers
SELECT '{"a":1}'::json ->> 'a' = '1', '{"a":true}'::json ->> 'a', '{"a":12345678901234567.891}'::json ->> 'a', '{"a":null}'::json ->> 'a' IS NULL
SELECT ('{"a":12345678901234567.891}'::json ->> 'a')::numeric + 1, ('[5,"x"]'::json ->> 0)::int + 1, ('{"a":{"b":[1,2]}}'::json -> 'a' ->> 'b')
-- texts that are conditions
SELECT name FROM accounts WHERE 'true' AND NOT 'f' AND CASE WHEN 't' THEN true END
SELECT E'a\nb' ~ 'a.b', E'A\nb' ~* 'a.B', E'a\nb' !~ ('a' || '.b'), timestamp '2024-01-01 10:00:00.5'::time, '9:00:00.25'::time
