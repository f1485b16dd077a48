-- What an application would build in PostgreSQL to get the rules of a ledger.

CREATE TABLE accounts (
    name text,
    currency text,
    balance numeric NOT NULL CHECK (balance >= 0),
    PRIMARY KEY (name, currency)
);

CREATE TABLE transfers (
    log_index bigserial PRIMARY KEY,
    reference text UNIQUE DEFAULT gen_random_uuid(),
    source text NOT NULL,
    target text NOT NULL,
    amount numeric NOT NULL CHECK (amount > 0),
    currency text NOT NULL,
    memo text,
    date date DEFAULT current_date,
    committed_at timestamptz DEFAULT now(),
    transfer_id text UNIQUE DEFAULT gen_random_uuid(),
    payment_id text UNIQUE DEFAULT gen_random_uuid()
);

CREATE FUNCTION pay() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE accounts SET balance = balance - NEW.amount
    WHERE name = NEW.source AND currency = NEW.currency;
    UPDATE accounts SET balance = balance + NEW.amount
    WHERE name = NEW.target AND currency = NEW.currency;
    RETURN NULL;
END $$;

CREATE TRIGGER pay AFTER INSERT ON transfers FOR EACH ROW EXECUTE FUNCTION pay();

CREATE TABLE postings (
    reference text NOT NULL,
    account text NOT NULL,
    side text NOT NULL CHECK (side IN ('D', 'C')),
    amount numeric NOT NULL CHECK (amount >= 0),
    currency text NOT NULL,
    memo text
);

CREATE FUNCTION post() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (SELECT sum(CASE side WHEN 'C' THEN amount ELSE -amount END) FROM postings
        WHERE reference = NEW.reference AND currency = NEW.currency) <> 0 THEN
        RAISE check_violation USING MESSAGE = 'the entry does not balance';
    END IF;
    UPDATE accounts
    SET balance = balance + CASE NEW.side WHEN 'C' THEN NEW.amount ELSE -NEW.amount END
    WHERE name = NEW.account AND currency = NEW.currency;
    RETURN NULL;
END $$;

CREATE CONSTRAINT TRIGGER post AFTER INSERT ON postings INITIALLY DEFERRED
FOR EACH ROW EXECUTE FUNCTION post();

INSERT INTO accounts VALUES ('alice', 'USD', 100), ('bob', 'USD', 0), ('carol', 'USD', 0);
