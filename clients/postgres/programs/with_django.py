"""Payments with Django."""

# mypy: disable-error-code="import, misc"

import os
import uuid
from decimal import Decimal

import django
from django.conf import settings
from django.db import IntegrityError, models, transaction
from psycopg2.extensions import ISOLATION_LEVEL_SERIALIZABLE

from scenarios import Cancelled, attempt, lose_connection, run

DATABASE: dict[str, object] = {
    "ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"],
}
SERIALIZABLE = DATABASE | {"OPTIONS": {"isolation_level": ISOLATION_LEVEL_SERIALIZABLE}}
settings.configure(
    DATABASES={"default": DATABASE, "first": SERIALIZABLE, "second": SERIALIZABLE},
    USE_TZ=True, TIME_ZONE="UTC")
django.setup()


class Transfer(models.Model):
    payment_id = models.TextField(primary_key=True, default=uuid.uuid4)
    reference = models.TextField(null=True)
    source = models.TextField()
    target = models.TextField()
    amount = models.DecimalField(max_digits=20, decimal_places=2)
    currency = models.TextField(default="USD")
    memo = models.TextField(null=True)

    class Meta:
        app_label, db_table, managed = "shop", "transfers", False


class IndexedTransfer(models.Model):
    log_index = models.BigAutoField(primary_key=True)
    source = models.TextField(default="alice")
    target = models.TextField()
    amount = models.DecimalField(max_digits=20, decimal_places=2)
    currency = models.TextField(default="USD")

    class Meta:
        app_label, db_table, managed = "shop", "transfers", False


class Account(models.Model):
    name = models.TextField(primary_key=True)
    currency = models.TextField()
    balance = models.DecimalField(max_digits=20, decimal_places=2)

    class Meta:
        app_label, db_table, managed = "shop", "accounts", False


class Posting(models.Model):
    reference = models.TextField(primary_key=True)  # Django wants a key of one column
    account = models.TextField()
    side = models.TextField()
    amount = models.DecimalField(max_digits=20, decimal_places=2)
    currency = models.TextField(default="USD")

    class Meta:
        app_label, db_table, managed = "shop", "postings", False


def pay(target: str, amount: int, using: str = "default", **more: str) -> None:
    Transfer.objects.using(using).create(source="alice", target=target, amount=amount, **more)


def rows(*amounts: int | Decimal) -> list[Transfer]:
    return [Transfer(source="alice", target="bob", amount=amount) for amount in amounts]


@transaction.atomic
def commit() -> None:
    pay("bob", 10)
    pay("carol", 20)


@transaction.atomic
def rollback() -> None:
    pay("bob", 10)
    transaction.set_rollback(True)


@transaction.atomic
def exception() -> None:
    pay("bob", 10)
    raise Cancelled


def retry() -> object:
    @transaction.atomic
    def order(second: int) -> None:
        pay("bob", 60, reference="retry-1")
        pay("carol", second, reference="retry-2")

    return [attempt(lambda: order(amount)) for amount in (60, 60, 40)]


def autocommit() -> None:
    pay("bob", 10)
    pay("bob", 500)


@transaction.atomic
def savepoint() -> None:
    pay("bob", 10)
    try:
        with transaction.atomic():
            pay("carol", 20)
            pay("carol", 500)
    except IntegrityError:
        with transaction.atomic():
            pay("carol", 5)


@transaction.atomic
def own_writes() -> object:
    pay("bob", 10, memo="own")
    assert len(Transfer.objects.in_bulk()) == Transfer.objects.count()
    alice = Account.objects.get(name="alice", currency="USD")
    return [int(alice.balance), Transfer.objects.filter(memo="own").count()]


def bulk() -> None:
    Transfer.objects.bulk_create(rows(*[Decimal("0.25")] * 200))


@transaction.atomic
def bulk_refusal() -> None:
    bulk_autocommit()


def bulk_autocommit() -> None:
    Transfer.objects.bulk_create(rows(10, 500, 20))


def duplicate() -> object:
    return [attempt(lambda: pay("bob", amount, reference="twice")) for amount in (10, 10, 20)]


def on_conflict() -> None:
    pay("bob", 10, reference="old")
    Transfer.objects.bulk_create([
        Transfer(reference=reference, source="alice", target="carol", amount=20)
        for reference in ("old", "new", "new")
    ], ignore_conflicts=True)


def get_or_create() -> object:
    payment = {"source": "alice", "target": "bob", "amount": 10}
    return [Transfer.objects.get_or_create(reference="once", defaults=payment)[1] for _ in (1, 2)]


def generated_key() -> object:
    with transaction.atomic():
        payment = Transfer(source="alice", target="bob", amount=10)
        payment.save()
    payment.refresh_from_db()
    return int(Transfer.objects.get(pk=payment.pk).amount)


def log_index_key() -> object:
    with transaction.atomic():
        IndexedTransfer.objects.create(target="bob", amount=10)
        payment = IndexedTransfer.objects.create(target="carol", amount=20)
    return int(IndexedTransfer.objects.get(pk=payment.pk).amount)


@transaction.atomic
def key_refusal() -> None:
    Transfer.objects.create(source="alice", target="bob", amount=500)


@transaction.atomic
def key_second() -> None:
    Transfer.objects.create(source="alice", target="bob", amount=10)
    Transfer.objects.create(source="alice", target="bob", amount=500)


@transaction.atomic
def key_rollback() -> None:
    Transfer.objects.create(source="alice", target="bob", amount=10)
    raise Cancelled


@transaction.atomic
def post(reference: str, debit: int) -> None:
    Posting.objects.create(reference=reference, account="alice", side="D", amount=debit)
    Posting.objects.create(reference=reference, account="bob", side="C", amount=10)
    Posting.objects.create(reference=reference, account="carol", side="C", amount=20)


def postings() -> object:
    return [attempt(lambda: post("balanced", 30)), attempt(lambda: post("unbalanced", 31))]


def serializable() -> None:
    def unpaid(using: str) -> bool:
        return not Transfer.objects.using(using).filter(memo="invoice 7").exists()

    with transaction.atomic(using="second"):
        if unpaid("second"):
            with transaction.atomic(using="first"):
                if unpaid("first"):
                    pay("bob", 10, "first", memo="invoice 7")
            pay("bob", 10, "second", memo="invoice 7")


@transaction.atomic
def lost_connection() -> None:
    pay("bob", 10)
    lose_connection()


run(globals())
