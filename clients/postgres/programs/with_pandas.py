"""Payments with pandas. An argument is the method of to_sql, such as multi."""

# mypy: disable-error-code="import"

import sys
from collections.abc import Iterable

import pandas
from pandas.io.sql import SQLTable
from sqlalchemy import create_engine
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.engine import Connectable, Connection
from sqlalchemy.exc import IntegrityError

from scenarios import Cancelled, attempt, lose_connection, run

METHOD = sys.argv[1] if sys.argv[1:] else None
engine = create_engine("postgresql://")
autocommitting = engine.execution_options(isolation_level="AUTOCOMMIT")


def pay(to: Connectable, target: str, amounts: list[float], method: object = METHOD,
        **more: object) -> object:
    frame = pandas.DataFrame(
        dict(source="alice", target=target, amount=amounts, currency="USD", **more))
    return frame.to_sql("transfers", to, if_exists="append", index=False, method=method)


def commit() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", [10])
        pay(connection, "carol", [20])


def rollback() -> None:
    with engine.connect() as connection:
        transaction = connection.begin()
        pay(connection, "bob", [10])
        transaction.rollback()


def exception() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", [10])
        raise Cancelled


def retry() -> object:
    def order(second: int) -> None:
        with engine.begin() as connection:
            pay(connection, "bob", [60], reference="retry-1")
            pay(connection, "carol", [second], reference="retry-2")

    return [attempt(lambda: order(amount)) for amount in (60, 60, 40)]


def autocommit() -> None:
    pay(autocommitting, "bob", [10])
    pay(autocommitting, "bob", [500])


def savepoint() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", [10])
        try:
            with connection.begin_nested():
                pay(connection, "carol", [20])
                pay(connection, "carol", [500])
        except IntegrityError:
            with connection.begin_nested():
                pay(connection, "carol", [5])


def own_writes() -> object:
    with engine.begin() as connection:
        pay(connection, "bob", [10], memo="own")
        accounts = pandas.read_sql_table("accounts", connection, index_col=["name", "currency"])
        own = pandas.read_sql("SELECT * FROM transfers WHERE memo = %(memo)s", connection,
                              params={"memo": "own"})
        return [int(accounts.balance["alice", "USD"]), len(own)]


def bulk() -> None:
    pay(engine, "bob", [0.25] * 200)


def bulk_refusal() -> object:
    return pay(engine, "bob", [10, 500, 20])


def bulk_autocommit() -> object:
    return pay(autocommitting, "bob", [10, 500, 20])


def duplicate() -> object:
    def once(amount: int) -> None:
        pay(engine, "bob", [amount], reference="twice")

    return [attempt(lambda: once(amount)) for amount in (10, 10, 20)]


def on_conflict() -> None:
    def skip_conflicts(table: SQLTable, connection: Connection, keys: list[str],
                       rows: Iterable[tuple[object, ...]]) -> object:
        statement = insert(table.table).values([dict(zip(keys, row)) for row in rows])
        statement = statement.on_conflict_do_nothing(index_elements=["reference"])
        return connection.execute(statement).rowcount

    pay(engine, "bob", [10], reference="old")
    pay(engine, "carol", [20] * 3, skip_conflicts, reference=["old", "new", "new"])


def postings() -> object:
    def post(reference: str, debit: int) -> None:
        pandas.DataFrame({
            "reference": reference, "account": ["alice", "bob", "carol"], "side": ["D", "C", "C"],
            "amount": [debit, 10, 20], "currency": "USD",
        }).to_sql("postings", engine, if_exists="append", index=False, method=METHOD)

    return [attempt(lambda: post("balanced", 30)), attempt(lambda: post("unbalanced", 31))]


def serializable() -> None:
    def unpaid(connection: Connection) -> bool:
        query = "SELECT amount FROM transfers WHERE memo = 'invoice 7'"
        return bool(pandas.read_sql(query, connection).empty)

    isolated = engine.execution_options(isolation_level="SERIALIZABLE")
    with isolated.begin() as second:
        if unpaid(second):
            with isolated.begin() as first:
                if unpaid(first):
                    pay(first, "bob", [10], memo="invoice 7")
            pay(second, "bob", [10], memo="invoice 7")


def lost_connection() -> None:
    with engine.begin() as connection:
        pay(connection, "bob", [10])
        lose_connection()


run(globals())
