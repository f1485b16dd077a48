"""Payments with SQLAlchemy Core, on reflected tables."""

# mypy: disable-error-code="import"

from decimal import Decimal

from sqlalchemy import MetaData, Table, create_engine, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.engine import Connection
from sqlalchemy.exc import IntegrityError

from scenarios import Cancelled, attempt, lose_connection, run

engine = create_engine("postgresql://", future=True)
metadata = MetaData()
transfers = Table("transfers", metadata, autoload_with=engine)
accounts = Table("accounts", metadata, autoload_with=engine)
entries = Table("postings", metadata, autoload_with=engine)


def row(target: str, amount: int | Decimal, **more: str) -> dict[str, object]:
    return {"source": "alice", "target": target, "amount": amount, "currency": "USD", **more}


def pay(connection: Connection, target: str, amount: int, **more: str) -> None:
    connection.execute(transfers.insert().values(row(target, amount, **more)))


def save(*rows: dict[str, object]) -> None:
    with engine.begin() as connection:
        for each in rows:
            connection.execute(transfers.insert(), each)


def commit() -> None:
    save(row("bob", 10), row("carol", 20))


def rollback() -> None:
    with engine.connect() as connection:
        pay(connection, "bob", 10)
        connection.rollback()


def exception() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", 10)
        raise Cancelled


def retry() -> object:
    def order(second: int) -> None:
        save(row("bob", 60, reference="retry-1"), row("carol", second, reference="retry-2"))

    return [attempt(lambda: order(amount)) for amount in (60, 60, 40)]


def autocommit() -> None:
    with engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
        pay(connection, "bob", 10)
        pay(connection, "bob", 500)


def savepoint() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", 10)
        try:
            with connection.begin_nested():
                pay(connection, "carol", 20)
                pay(connection, "carol", 500)
        except IntegrityError:
            with connection.begin_nested():
                pay(connection, "carol", 5)


def own_writes() -> object:
    with engine.begin() as connection:
        pay(connection, "bob", 10, memo="own")
        balance = select(accounts.c.balance).filter_by(name="alice", currency="USD")
        count = select(func.count()).where(transfers.c.memo == "own")
        return [int(connection.scalar(balance)), connection.scalar(count)]


def bulk() -> None:
    with engine.begin() as connection:
        connection.execute(transfers.insert(), [row("bob", Decimal("0.25"))] * 200)


def bulk_refusal() -> None:
    with engine.begin() as connection:
        connection.execute(transfers.insert(), [row("bob", n) for n in (10, 500, 20)])


def bulk_autocommit() -> object:
    with engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
        rows = [row("bob", n) for n in (10, 500, 20)]
        return connection.execute(transfers.insert(), rows).rowcount


def duplicate() -> object:
    return [attempt(lambda: save(row("bob", n, reference="twice"))) for n in (10, 10, 20)]


def on_conflict() -> None:
    save(row("bob", 10, reference="old"))
    rows = [row("carol", 20, reference=reference) for reference in ("old", "new", "new")]
    with engine.begin() as connection:
        connection.execute(
            insert(transfers).values(rows).on_conflict_do_nothing(index_elements=["reference"]))


def get_or_create() -> object:
    def created() -> bool:
        once = insert(transfers).values(row("bob", 10, reference="once")).on_conflict_do_nothing()
        with engine.begin() as connection:
            return bool(connection.execute(once).rowcount)

    return [created(), created()]


def pay_returning(connection: Connection, key: str, target: str, amount: int) -> object:
    statement = transfers.insert().values(row(target, amount)).returning(transfers.c[key])
    return connection.scalar(statement)


def amount_of(**key: object) -> int:
    with engine.connect() as connection:
        return int(connection.scalar(select(transfers.c.amount).filter_by(**key)))


def generated_key() -> object:
    with engine.begin() as connection:
        key = pay_returning(connection, "reference", "bob", 10)
    return amount_of(reference=key)


def log_index_key() -> object:
    with engine.begin() as connection:
        pay_returning(connection, "log_index", "bob", 10)
        key = pay_returning(connection, "log_index", "carol", 20)
    return amount_of(log_index=key)


def key_refusal() -> None:
    with engine.begin() as connection:
        pay_returning(connection, "payment_id", "bob", 500)


def key_second() -> None:
    with engine.begin() as connection:
        pay_returning(connection, "payment_id", "bob", 10)
        pay_returning(connection, "payment_id", "bob", 500)


def key_rollback() -> None:
    with engine.begin() as connection:
        pay_returning(connection, "payment_id", "bob", 10)
        raise Cancelled


def postings() -> object:
    def post(reference: str, debit: int) -> None:
        with engine.begin() as connection:
            connection.execute(entries.insert().values(reference=reference, currency="USD"), [
                {"account": "alice", "side": "D", "amount": debit},
                {"account": "bob", "side": "C", "amount": 10},
                {"account": "carol", "side": "C", "amount": 20},
            ])

    return [attempt(lambda: post("balanced", 30)), attempt(lambda: post("unbalanced", 31))]


def serializable() -> None:
    isolated = engine.execution_options(isolation_level="SERIALIZABLE")
    with isolated.connect() as first, isolated.connect() as second:
        paid = select(func.count()).where(transfers.c.memo == "invoice 7")
        for connection in [c for c in (first, second) if not c.scalar(paid)]:
            pay(connection, "bob", 10, memo="invoice 7")
            connection.commit()


def lost_connection() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", 10)
        lose_connection()


run(globals())
