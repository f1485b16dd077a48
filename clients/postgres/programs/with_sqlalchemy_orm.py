"""Payments with SQLAlchemy's ORM."""

# mypy: disable-error-code="import, misc, valid-type"

from decimal import Decimal

from sqlalchemy import (BigInteger, Column, DateTime, FetchedValue, Numeric, Text, create_engine,
                        select)
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import declarative_base, sessionmaker

from scenarios import Cancelled, attempt, lose_connection, run

engine = create_engine("postgresql://", future=True)
Session = sessionmaker(engine, future=True)
Base = declarative_base()
OtherBase = declarative_base()


class Transfer(Base):
    __tablename__ = "transfers"
    payment_id = Column(Text, primary_key=True, server_default=FetchedValue())
    reference = Column(Text)
    source = Column(Text)
    target = Column(Text)
    amount = Column(Numeric)
    currency = Column(Text, default="USD")
    memo = Column(Text)
    committed_at = Column(DateTime(timezone=True), server_default=FetchedValue())
    __mapper_args__ = {"eager_defaults": True}  # INSERT returns committed_at too


class IndexedTransfer(OtherBase):
    __tablename__ = "transfers"
    log_index = Column(BigInteger, primary_key=True)
    source = Column(Text, default="alice")
    target = Column(Text)
    amount = Column(Numeric)
    currency = Column(Text, default="USD")


class Account(Base):
    __tablename__ = "accounts"
    name = Column(Text, primary_key=True)
    currency = Column(Text, primary_key=True)
    balance = Column(Numeric)


class Posting(Base):
    __tablename__ = "postings"
    reference = Column(Text, primary_key=True)
    account = Column(Text, primary_key=True)
    side = Column(Text)
    amount = Column(Numeric)
    currency = Column(Text, default="USD")


def payment(target: str, amount: int | Decimal, **more: str) -> Transfer:
    return Transfer(source="alice", target=target, amount=amount, **more)


def save(*objects: object) -> None:
    with Session.begin() as session:
        for each in objects:
            session.add(each)
            session.flush()


def commit() -> None:
    with Session() as session:
        session.add(payment("bob", 10))
        session.add(payment("carol", 20))
        session.commit()


def rollback() -> None:
    with Session() as session:
        session.add(payment("bob", 10))
        session.flush()
        session.rollback()


def exception() -> None:
    with Session.begin() as session:
        session.add(payment("bob", 10))
        session.flush()
        raise Cancelled


def retry() -> object:
    def order(second: int) -> None:
        save(payment("bob", 60, reference="retry-1"), payment("carol", second, reference="retry-2"))

    return [attempt(lambda: order(amount)) for amount in (60, 60, 40)]


def autocommit() -> None:
    with Session(bind=engine.execution_options(isolation_level="AUTOCOMMIT")) as session:
        for amount in (10, 500):
            session.add(payment("bob", amount))
            session.flush()


def savepoint() -> None:
    with Session.begin() as session:
        session.add(payment("bob", 10))
        try:
            with session.begin_nested():
                session.add(payment("carol", 20))
                session.flush()
                session.add(payment("carol", 500))
        except IntegrityError:
            with session.begin_nested():
                session.add(payment("carol", 5))


def own_writes() -> object:
    with Session.begin() as session:
        session.add(payment("bob", 10, memo="own"))
        assert len(set(session.query(Transfer)) - {None}) == session.query(Transfer).count()
        count = session.query(Transfer).filter_by(memo="own").count()
        return [int(session.get(Account, ("alice", "USD")).balance), count]


def bulk() -> None:
    with Session.begin() as session:
        session.add_all(payment("bob", Decimal("0.25")) for _ in range(200))


def bulk_refusal() -> None:
    with Session.begin() as session:
        session.bulk_save_objects([payment("bob", amount) for amount in (10, 500, 20)])


def bulk_autocommit() -> None:
    with Session(bind=engine.execution_options(isolation_level="AUTOCOMMIT")) as session:
        session.add_all(payment("bob", amount) for amount in (10, 500, 20))
        session.commit()


def duplicate() -> object:
    return [attempt(lambda: save(payment("bob", n, reference="twice"))) for n in (10, 10, 20)]


def on_conflict() -> None:
    save(payment("bob", 10, reference="old"))
    with Session.begin() as session:
        session.execute(insert(Transfer).on_conflict_do_nothing(index_elements=["reference"]), [
            {"reference": reference, "source": "alice", "target": "carol", "amount": 20}
            for reference in ("old", "new", "new")
        ])


def get_or_create() -> object:
    def created() -> bool:
        with Session.begin() as session:
            return session.merge(payment("bob", 10, payment_id="once")) in session.new

    return [created(), created()]


def generated_key() -> object:
    with Session() as session:
        transfer = payment("bob", 10)
        session.add(transfer)
        session.commit()
        assert transfer.committed_at is not None  # read again, by its key
        return int(transfer.amount)


def log_index_key() -> object:
    with Session() as session:
        transfer = IndexedTransfer(target="carol", amount=20)
        session.add_all([IndexedTransfer(target="bob", amount=10), transfer])
        session.commit()
        return int(transfer.amount)


def key_refusal() -> None:
    save(payment("bob", 500))


def key_second() -> None:
    save(payment("bob", 10), payment("bob", 500))


def key_rollback() -> None:
    with Session.begin() as session:
        session.add(payment("bob", 10))
        session.flush()
        raise Cancelled


def postings() -> object:
    def post(reference: str, debit: int) -> None:
        save(Posting(reference=reference, account="alice", side="D", amount=debit),
             Posting(reference=reference, account="bob", side="C", amount=10),
             Posting(reference=reference, account="carol", side="C", amount=20))

    return [attempt(lambda: post("balanced", 30)), attempt(lambda: post("unbalanced", 31))]


def serializable() -> None:
    isolated = engine.execution_options(isolation_level="SERIALIZABLE")
    with Session(bind=isolated) as first, Session(bind=isolated) as second:
        paid = select(Transfer).filter_by(memo="invoice 7")
        for session in [s for s in (first, second) if s.scalar(paid) is None]:
            session.add(payment("bob", 10, memo="invoice 7"))
            session.commit()


def lost_connection() -> None:
    with Session.begin() as session:
        session.add(payment("bob", 10))
        session.flush()
        lose_connection()


run(globals())
