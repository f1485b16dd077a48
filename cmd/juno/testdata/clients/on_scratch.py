"""Tests Scratch, and the behavior that only the Python client has."""

import asyncio
import copy
import datetime
import os
import pickle
import socket
import unittest
import urllib.request
from collections.abc import Callable
from typing import Any, cast

import juno

SALE = [juno.debit("buyer", 10, "USD"), juno.credit("shop", 10, "USD")]


class OnScratch(unittest.IsolatedAsyncioTestCase):
    def setUp(self) -> None:
        self.scratch = juno.Scratch("bank", "ann")
        self.addCleanup(self.scratch.close)
        self.bank = self.scratch.ledger("bank")
        self.bank.command("CreateCurrency USD 2")
        self.bank.command('Group { Open "buyer" floor none; Open "shop" }')

    def test_clock(self) -> None:
        began, key = self.scratch.now, self.scratch.key("ann")
        rent = self.bank.post_pending(SALE, reference="rent", duration="1 day", scheduled=True)
        self.scratch.advance(datetime.timedelta(days=1, seconds=-1))
        self.assertEqual(self.bank.balance("shop", "USD").balance, 0)
        self.scratch.advance("7 days")
        self.assertEqual(self.bank.balance("shop", "USD").balance, 10)
        self.assertEqual(self.scratch.now - began, datetime.timedelta(days=8, seconds=-1))
        paid = next(e for e in self.bank.follow(rent["index"], pending="all") if "journal" in e)
        self.assertEqual(paid["journal"][0]["date"], str(began.date() + datetime.timedelta(1)))
        self.assertRaises(ValueError, self.scratch.advance, datetime.timedelta(-1))
        self.assertRaises(ValueError, self.scratch.key, "typo")
        self.scratch.close()
        self.assertFalse(os.path.exists(key))
        self.assertRaisesRegex(RuntimeError, "stopped.*ann", juno.Scratch, "ann", "ann")

    def test_warnings(self) -> None:
        with self.assertWarnsRegex(UserWarning, "no account 'typo'") as caught:
            self.assertEqual(self.bank.balances("typo"), [])
        self.assertEqual(caught.filename, __file__)
        self.assertEqual(self.bank.balances("shop", date="2020-01-01"), [])

    def test_none_never_widens_a_call(self) -> None:
        bank: Any = self.bank
        part: dict[str, Any] = {"amount": 1, "currency": "USD"}
        bank.post_pending(SALE, reference="auth", until=None, duration="1 day")
        batch = juno.Batch()
        batch.post(SALE, reference=None)
        calls: list[Callable[[], object]] = [
            lambda: bank.post(SALE, reference=None),
            lambda: bank.post(SALE, id=None),
            lambda: bank.post(SALE, idempotency_key=None),
            lambda: bank.post(SALE, reference="r", expect=None),
            lambda: bank.refund("sale", reference=None, **part),
            lambda: bank.capture("auth", reference=None, keep=True, **part),
            lambda: bank.command("transfer(buyer->shop, 1 USD)", idempotency_key=None),
            lambda: bank.post_all([juno.NewEntry(SALE, reference=None)]),
            lambda: bank.apply_all(batch),
            lambda: bank.apply_each(batch),
            lambda: bank.post_pending(SALE, reference="p", until=None),
            lambda: bank.post_pending(SALE, reference="p", duration=None),
            lambda: bank.open_account("a", ceiling=None),
            lambda: bank.open_account("a", currencies=None),
            lambda: bank.balances(None),
            lambda: bank.lookup("auth", client=None),
            lambda: bank.lookup_pending("auth", client=None),
            lambda: bank.sign('Void "auth" ref "v"', expires=None),
            lambda: juno.Ledger(self.scratch.url, pinned=cast(Any, None)),
        ]
        for i, call in enumerate(calls):
            with self.subTest(i), self.assertRaisesRegex(TypeError, "leave it out"):
                call()
        self.assertEqual(bank.balance("shop", "USD").balance, 0)

        bank.post(SALE, reference=None, id="1")
        bank.post(SALE, reference="2", id=None, idempotency_key=None, memo=None, expect=[])
        bank.post(SALE, reference=None, idempotency_key="3")
        bank.apply_each(batch, idempotency_key="4")
        bank.capture("auth", reference=None)
        self.assertEqual(bank.balance("shop", "USD").balance, 50)

    def test_copies_and_openers(self) -> None:
        ledger, seen = juno.Ledger(self.scratch.url), []
        for other in copy.deepcopy(ledger), pickle.loads(pickle.dumps(ledger)):
            self.assertEqual(other.query("SELECT 1"), [[1]])

        class Watcher(urllib.request.BaseHandler):
            def http_request(self, request: Any) -> Any:
                seen.append(request.selector)
                return request

        urllib.request.install_opener(urllib.request.build_opener(Watcher))
        self.addCleanup(urllib.request.install_opener, urllib.request.build_opener())
        ledger.query("SELECT 1")
        self.assertEqual(seen, ["/v1/query"])

    async def test_cancellation(self) -> None:
        """A call occupies the only thread, at a server that never answers."""
        with socket.create_server(("127.0.0.1", 0)) as silent:
            urls = [self.scratch.url, f"http://127.0.0.1:{silent.getsockname()[1]}"]
            async with await juno.AsyncLedger.open(urls, timeout=86_400, concurrency=1) as ledger:
                self.assertEqual(await ledger.rows("SELECT 1 AS n"), [{"n": 1}])
                await asyncio.to_thread(self.scratch.close)
                hanging = asyncio.create_task(ledger.query("SELECT 1"))
                connection, _ = await asyncio.to_thread(silent.accept)
                self.addCleanup(connection.close)
                with self.assertRaisesRegex(TimeoutError, "nothing was sent"):
                    await ledger.with_options(timeout=0.01).post(SALE)
                hanging.cancel()  # otherwise closing the ledger would wait for half a day
            self.assertTrue(hanging.cancelled())

    def test_asyncio_has_every_call(self) -> None:
        lacking = {name for name in dir(juno.Ledger) if name[0] != "_"} - {*dir(juno.AsyncLedger)}
        self.assertEqual(lacking, {"ask", "next", "url"})


unittest.main(warnings="error")
