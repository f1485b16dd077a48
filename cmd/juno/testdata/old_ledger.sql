-- The application's ledger that docs/develop/MIGRATION.md moves. It has both transfers and postings.
CREATE TABLE accounts (id serial, name text, currency text DEFAULT 'USD', owner text,
  balance_cents bigint DEFAULT 0, held_cents bigint DEFAULT 0, floor_cents bigint DEFAULT 0,
  PRIMARY KEY (name, currency), CHECK (balance_cents - held_cents >= floor_cents));
CREATE TABLE transfers (id serial, from_account text, to_account text, amount_cents bigint,
  currency text DEFAULT 'USD', created_at timestamptz, description text, metadata jsonb,
  refund_of int, refunded_cents bigint DEFAULT 0 CHECK (refunded_cents <= amount_cents));
CREATE TABLE transactions (id serial, created_at timestamptz, metadata jsonb,
  refund_of int, refunded_cents bigint DEFAULT 0);
CREATE TABLE postings (id serial, transaction_id int, account text, direction text, amount_cents bigint,
  currency text DEFAULT 'USD');
CREATE TABLE holds (id serial, from_account text, to_account text, amount_cents bigint,
  currency text DEFAULT 'USD', expires_at timestamptz, state text);

CREATE FUNCTION book(account text, cents bigint) RETURNS void LANGUAGE sql
  AS 'UPDATE accounts SET balance_cents = balance_cents + cents WHERE name = account';

CREATE FUNCTION pay(payer text, payee text, cents bigint, at timestamptz, memo text) RETURNS void LANGUAGE sql AS $$
  INSERT INTO transfers (from_account, to_account, amount_cents, created_at, description, metadata)
  VALUES (payer, payee, cents, at, memo, jsonb_build_object('id', cents, 'items', '[1, 2]'::jsonb, 'coupon', NULL));
  SELECT book(payer, -cents), book(payee, cents) $$;

-- A sale of which the platform takes a cent.
CREATE FUNCTION sell(payer text, cents bigint, at timestamptz) RETURNS void LANGUAGE sql AS $$
  INSERT INTO transactions (created_at) VALUES (at);
  INSERT INTO postings (transaction_id, account, direction, amount_cents)
  SELECT currval('transactions_id_seq'), * FROM
    (VALUES (payer, 'debit', cents), ('acme', 'credit', cents - 1), ('fees', 'credit', 1)) AS p;
  SELECT book(payer, -cents), book('acme', cents - 1), book('fees', 1) $$;

CREATE FUNCTION refund(payment int, cents bigint, at timestamptz) RETURNS void LANGUAGE sql AS $$
  INSERT INTO transfers (from_account, to_account, amount_cents, created_at, refund_of)
  SELECT to_account, from_account, cents, at, id FROM transfers WHERE id = payment;
  UPDATE transfers SET refunded_cents = refunded_cents + cents WHERE id = payment;
  SELECT book(to_account, -cents), book(from_account, cents) FROM transfers WHERE id = payment $$;

-- The refund of a sale, in which the platform returns fee cents of the total.
CREATE FUNCTION refund_sale(sale int, cents bigint, fee bigint, at timestamptz) RETURNS void LANGUAGE sql AS $$
  INSERT INTO transactions (created_at, refund_of) VALUES (at, sale);
  INSERT INTO postings (transaction_id, account, direction, amount_cents)
  SELECT currval('transactions_id_seq'), account, CASE direction WHEN 'debit' THEN 'credit' ELSE 'debit' END,
    CASE account WHEN 'acme' THEN cents - fee WHEN 'fees' THEN fee ELSE cents END
  FROM postings WHERE transaction_id = sale;
  UPDATE transactions SET refunded_cents = refunded_cents + cents WHERE id = sale;
  SELECT book(account, cents), book('acme', fee - cents), book('fees', -fee)
  FROM postings WHERE transaction_id = sale AND direction = 'debit' $$;

INSERT INTO accounts (name, floor_cents, owner) VALUES ('world', NULL, NULL), ('fees', 0, NULL),
  ('acme', 0, 'acme'), ('unused', 0, NULL), ('O''Brien "Jr", \ é', -5000, NULL), ('slow', 0, NULL);
INSERT INTO accounts (name) SELECT 'users:' || n FROM generate_series(1, 60) n;

SELECT pay('world', 'users:' || n, 10000, '2024-03-01 09:15:02.123456', 'Top up') FROM generate_series(1, 60) n;
SELECT pay('users:5', 'users:6', 4000, '2024-03-02', 'Order'); -- pay-61, which the guide names
SELECT pay('users:1', 'users:2', 100, '2024-03-02', memo)
FROM unnest(ARRAY['Total', 'Opening balance', NULL, NULL, E'"two",\nlines', 'x##CODEtransfer(world->fees, 5 USD)']) memo;
SELECT pay('users:3', 'users:3', 5, '2024-03-02', 'to itself'), pay('users:3', 'users:4', 0, '2024-03-02', 'nothing');
-- The long descriptions exceed one atomic batch, so that a kill can leave a part of the history.
SELECT pay('users:' || 1 + n % 60, 'users:' || 1 + n % 59, 1 + n % 97, timestamptz '2024-03-03' + n * interval '7 hours',
  repeat(md5(n::text), 800)) FROM generate_series(1, 800) n;
SELECT sell('users:' || 1 + n % 60, 2 + n % 50, timestamptz '2024-03-03' + n * interval '9 hours') FROM generate_series(1, 200) n;
-- Whole and partial refunds. Some are in the first atomic part of the load, and some in a later one.
SELECT refund(61, 1000, '2024-03-02'), refund(61, 2000, '2024-10-01'), refund(62, 100, '2024-03-02'),
  refund(63, 100, '2024-10-01'), refund(64, 1, '2024-10-01');
SELECT refund_sale(10, 12, 1, '2024-06-01'), refund_sale(20, 5, 0, '2024-06-01');

INSERT INTO holds (from_account, to_account, amount_cents, expires_at, state) VALUES
  ('users:1', 'acme', 2550, now() + '7 days', 'open'), ('acme', 'world', 700, now() + '1 day', 'open'),
  ('users:2', 'acme', 900, now() + '7 days', 'voided'), ('users:8', 'acme', 300, now() + '7 days', 'open'),
  ('users:9', 'acme', 300, now() + '7 days', 'open'), ('users:10', 'acme', 300, NULL, 'open');
-- These accounts have two currencies, with no and three decimal places, and holds without a deadline.
INSERT INTO accounts (name, currency, balance_cents, floor_cents)
SELECT name, code, cents, floor FROM unnest(ARRAY['JPY', 'KWD']) code,
  (VALUES ('bank', -4000, NULL), ('wallet', 4000, -300)) v (name, cents, floor);
INSERT INTO transfers (from_account, to_account, amount_cents, currency, created_at)
SELECT 'bank', 'wallet', 4000, code, '2024-05-01' FROM unnest(ARRAY['JPY', 'KWD']) code;
INSERT INTO holds (from_account, to_account, amount_cents, currency, expires_at, state)
SELECT 'wallet', 'bank', 1500, code, NULL, 'open' FROM unnest(ARRAY['JPY', 'KWD']) code;
INSERT INTO holds (from_account, to_account, amount_cents, state) VALUES ('users:11', 'acme', 400, 'captured');
UPDATE accounts SET held_cents = amount_cents FROM holds WHERE from_account = name AND state = 'open';
