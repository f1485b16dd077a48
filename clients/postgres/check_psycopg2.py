"""Checks psycopg 2."""

import contextlib
import datetime
import decimal
import io

import psycopg2
import psycopg2.errors
import psycopg2.extensions

import checks


def session(autocommit=False):
    conn = psycopg2.connect("")
    conn.autocommit = autocommit
    return conn


def ask(text, args=None):
    """Return names, types and rows of an answer."""
    with session() as conn, conn.cursor() as cur:
        cur.execute(text, args)
        return [[(c.name, c.type_code) for c in cur.description], cur.fetchall(), cur.rowcount]


def connect():
    with session() as conn:
        return [conn.server_version // 10000, conn.encoding, conn.protocol_version,
                conn.isolation_level, conn.readonly, conn.status] + [
                    conn.get_parameter_status(name) for name in (
                        "standard_conforming_strings", "integer_datetimes", "DateStyle")]


def parameters():
    time = datetime.datetime(2020, 1, 1, tzinfo=datetime.timezone.utc)
    return [ask("""SELECT log_index, amount FROM transfers WHERE target <> %s AND amount > %s
        AND log_index > %s AND committed_at > %s AND kind = ANY(%s) AND memo LIKE %s""",
                ["alice", decimal.Decimal("0.01"), 5, time, ["transfer", "issue"], "%it's%"]),
            ask("SELECT name FROM accounts WHERE name IN %(who)s", {"who": ("alice", "bob")})]


def time_travel():
    with session() as conn, conn.cursor() as cur:
        cur.execute(checks.BALANCES)
        now = cur.fetchall()
        cur.execute(checks.PAST)
        cur.execute(checks.BALANCES)
        return [now, cur.fetchall()]


def cursor():
    with session() as conn, conn.cursor("part", scrollable=True) as cur:
        cur.itersize = 2
        cur.execute("SELECT log_index, amount FROM transfers ORDER BY log_index")
        first, rest = cur.fetchmany(2), list(cur)
        cur.scroll(0, "absolute")
        return [first, rest, cur.fetchone()]


def cancel():
    with session(autocommit=True) as conn, conn.cursor() as cur:
        try:
            with checks.cancelled(conn.cancel):
                cur.execute(checks.LONG)
        except psycopg2.errors.QueryCanceled as err:
            conn.rollback()
            cur.execute("SELECT 'ok'")
            return [err.pgcode, cur.fetchone()]


def copy():
    answers = []
    with session() as conn, conn.cursor() as cur:
        for how in ("", "WITH CSV HEADER DELIMITER ';' NULL 'nil' FORCE QUOTE memo"):
            file = io.StringIO()
            cur.copy_expert(f"COPY (SELECT log_index, amount, memo FROM transfers "
                            f"ORDER BY log_index) TO STDOUT {how}", file)
            answers.append(file.getvalue())
        file = io.StringIO()
        cur.copy_to(file, "currencies", columns=("name", "scale"))
        return answers + [file.getvalue()]


def insert():
    # "with conn" would begin a transaction despite autocommit, which cannot return log_index.
    with contextlib.closing(session(autocommit=True)) as conn, conn.cursor() as cur:
        cur.execute(checks.INSERT)
        first = [row[1] for row in cur.fetchall()]
        cur.execute("INSERT INTO transfers (source, target, amount, currency) VALUES (%s, %s, %s, %s)",
                    ["alice", "bob", decimal.Decimal("0.5"), "USD"])
        return [first, cur.statusmessage, cur.rowcount]


def refusal():
    answers = []
    with session() as conn, conn.cursor() as cur:
        for text in ("SELECT é FROM accounts", "SELECT * FROM nowhere", "SELECT 1 +"):
            try:
                cur.execute(text)
            except psycopg2.Error as err:
                answers.append([type(err).__name__, err.diag.statement_position])
            try:
                cur.execute("SELECT 'ok'")
            except psycopg2.Error as err:
                answers.append(type(err).__name__)
            conn.rollback()
        cur.execute("SELECT 'ok'")
        return answers + [cur.fetchone()]


checks.run({
    "connect": connect, "list": lambda: ask(checks.TABLES), "describe": lambda: [
        ask("SELECT * FROM transfers LIMIT 0"), ask(checks.COLUMNS)],
    "keys": lambda: ask(checks.KEYS), "parameters": parameters,
    "types": lambda: ask(checks.TYPES), "NULL": lambda: [
        ask(checks.NULLS), ask("SELECT name FROM accounts WHERE %s IS NULL", [None])],
    "time_travel": time_travel, "cursor": cursor, "cancel": cancel, "copy": copy,
    "insert": insert, "refusal": refusal,
})
