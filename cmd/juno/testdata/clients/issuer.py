"""issuer.py DIRECTORY: a card issuer's day, through two gateways of the cluster of a directory.

Every step waits for an event, and none for a time. The gateway that has the settlement is killed
once the feed shows its first capture.
"""

import asyncio
import collections
import contextlib
import functools
import subprocess
import sys
from asyncio import StreamReader as Reader
from asyncio import StreamWriter as Writer
from collections.abc import AsyncIterator, Awaitable, Callable
from decimal import Decimal
from typing import Any

import juno

CARDS, PURCHASES, SINGLY = 50, 5000, 100
LOOPBACK = "127.0.0.1"
TIMEOUT = 1200  # only ends a test that hangs


def pay(payer: str, payee: str, amount: int) -> list[juno.Posting]:
    return [juno.debit(payer, amount, "USD"), juno.credit(payee, amount, "USD")]


def applied(*outcomes: juno.Outcome) -> None:
    for outcome in outcomes:
        assert outcome["status"] == "applied", outcome


async def declined(code: str, write: Awaitable[juno.Outcome]) -> None:
    try:
        outcome = await write
    except juno.Declined as refusal:
        assert refusal.code == code, refusal
    else:
        raise AssertionError(f"want {code}, not {outcome}")


def card(n: int) -> str:
    return f"card:{n % CARDS}"


class Gateways:
    """Gateway processes. A relay before each delays the success of the settlement until one is
    killed, so that the client has to fail over however fast the ledger is."""

    def __init__(self, directory: str) -> None:
        self.words = ["juno", "gateway", "--connect", directory, "--sign-as=bank"]
        self.settling: subprocess.Popen[bytes] | None = None
        self.killed = False

    @contextlib.asynccontextmanager
    async def start(self) -> AsyncIterator[str]:
        """Yields the URL of a new gateway."""
        words = [*self.words, f"--listen={LOOPBACK}:0"]
        with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            try:
                assert process.stdout
                port = int(process.stdout.readline().rpartition(b":")[2])
                relay = functools.partial(self.relay, process, port)
                with contextlib.closing(await asyncio.start_server(relay, LOOPBACK, 0)) as server:
                    yield f"http://{LOOPBACK}:{server.sockets[0].getsockname()[1]}"
            finally:
                process.kill()

    async def relay(
        self, process: subprocess.Popen[bytes], port: int, requests: Reader, client: Writer
    ) -> None:
        settles = False

        async def copy(source: Reader, to: Writer) -> None:
            nonlocal settles
            with contextlib.closing(to), contextlib.suppress(OSError):
                while data := await source.read(1 << 16):
                    if data.startswith((b"GET /", b"POST /")):
                        settles = data.startswith(b"POST /v1/batches/each ") and not self.killed
                        self.settling = process if settles else self.settling
                    if settles and data.startswith(b"HTTP/1.1 200"):
                        await source.read()
                        return
                    to.write(data)

        with contextlib.closing(client), contextlib.suppress(OSError, asyncio.CancelledError):
            responses, gateway = await asyncio.open_connection(LOOPBACK, port)
            await asyncio.gather(copy(requests, gateway), copy(responses, client))

    def kill(self) -> None:
        assert self.settling
        self.settling.kill()
        self.killed = True


class Mirror:
    """The balances and the pending debits, from the feed alone."""

    def __init__(self) -> None:
        self.index = 0
        self.balances = collections.defaultdict[str, Decimal](Decimal)
        self.held = collections.defaultdict[str, Decimal](Decimal)
        self.events: set[tuple[str, str]] = set()
        self.changed = asyncio.Event()

    async def follow(self, ledger: juno.AsyncLedger) -> None:
        async for line in ledger.follow(pending="all"):
            self.apply(line)
            self.changed.set()

    def apply(self, line: dict[str, Any]) -> None:
        for entry in line.get("journal", ()):
            for p in entry["postings"]:
                sign = 1 if p["side"] == "credit" else -1
                self.balances[p["account"]] += sign * Decimal(p["amount"])
        for change in line.get("pending_changes", ()):
            self.events.add((change["event"], change["reference"]))
            for p in change["postings"]:
                if p["side"] == "debit":
                    self.held[p["account"]] += Decimal(p["delta"])
        self.index = line["index"]

    async def until(self, condition: Callable[[], bool]) -> None:
        while not condition():
            self.changed.clear()
            await self.changed.wait()


async def open_books(bank: juno.AsyncLedger) -> None:
    batch = juno.Batch()
    batch.command("CreateCurrency USD 2")
    batch.open_account("funding", floor="none")
    batch.open_account("network")
    batch.open_account("fees")
    batch.open_account("restaurant", owner="bob")
    batch.open_account("petty cash", owner="bob")
    batch.post(pay("funding", "petty cash", 1_000_000))
    for name, amount in [("diner", 50), ("guest", 200), *((card(n), 1000) for n in range(CARDS))]:
        batch.open_account(name)
        batch.post(pay("funding", name, amount))
    applied(await bank.apply_all(batch))


async def authorize(bank: juno.AsyncLedger) -> None:
    holds = [(pay(card(n), "network", 3), f"auth-{n}") for n in range(PURCHASES)]
    singly = [bank.post_pending(postings, reference=name) for postings, name in holds[:SINGLY]]
    applied(*await asyncio.gather(*singly))
    batch = juno.Batch()
    for postings, name in holds[SINGLY:]:
        batch.post_pending(postings, reference=name, duration="7 days")
    applied(await bank.apply_all(batch))
    await declined("E-FUNDS", bank.post_pending(pay(card(0), "network", 701), reference="too much"))


async def tip(bank: juno.AsyncLedger) -> None:
    applied(await bank.post_pending(pay("diner", "restaurant", 50), reference="dinner"))
    trial = await bank.dry_run.capture("dinner", amount=58, currency="USD")
    assert trial.get("code") == "E-EXCESS", trial
    applied(await bank.capture("dinner", reference="bill", amount=58, currency="USD", force=True))
    assert (await bank.balance("diner", "USD")).available == -8


async def settle_late(bank: juno.AsyncLedger, mirror: Mirror) -> None:
    room = pay("guest", "network", 120)
    applied(await bank.post_pending(room, reference="hotel", duration="1 second"))
    await mirror.until(lambda: ("expired", "hotel") in mirror.events)
    await declined("E-DEADLINE", bank.capture("hotel", reference="stay"))
    applied(await bank.capture("hotel", reference="stay", force=True))
    applied(await bank.post_pending(pay("guest", "network", 10), reference="minibar"))
    applied(await bank.adjust("minibar", amount=30, currency="USD"))
    applied(await bank.capture("minibar", amount=5, currency="USD", keep=True))


async def settle(
    bank: juno.AsyncLedger, shop: juno.AsyncLedger, mirror: Mirror, gateways: Gateways
) -> tuple[int, int]:
    """Captures all purchases, and returns how many fees the bank and the shop paid meanwhile."""
    batch = juno.Batch()
    for n in range(PURCHASES):
        batch.capture(f"auth-{n}", reference=f"cap-{n}", amount=2, currency="USD")

    async def pay_fees(ledger: juno.AsyncLedger, payer: str) -> int:
        """These have no reference, so only the library keeps a retry from paying twice."""
        paid = 0
        while not gateways.killed:
            applied(await ledger.post(pay(payer, "fees", 1)))
            paid += 1
        return paid

    async with asyncio.TaskGroup() as tasks:
        settlement = tasks.create_task(bank.apply_each(batch))
        unsigned = tasks.create_task(pay_fees(bank, "funding"))
        signed = tasks.create_task(pay_fees(shop, "petty cash"))
        await mirror.until(lambda: ("captured", "auth-0") in mirror.events)
        gateways.kill()
    outcomes = settlement.result()
    applied(*outcomes)
    assert len({outcome["index"] for outcome in outcomes}) == PURCHASES
    assert outcomes[0].get("replayed"), outcomes[0]
    print(sum("replayed" in outcome for outcome in outcomes), "captures were replayed")
    return unsigned.result(), signed.result()


async def refund(bank: juno.AsyncLedger, shop: juno.AsyncLedger) -> int:
    """The first refund comes back, so the second returns the whole bill. Returns its index."""
    applied(await bank.post(pay("funding", "diner", 8), reference="overdraft"))
    applied(await shop.refund("bill", of="bank", reference="refund-1", amount=20, currency="USD"))
    applied(await bank.reverse("refund-1", of="bob", reference="returned-1"))
    last = await shop.reverse("bill", of="bank", reference="refund-2")
    applied(last)
    [bill] = await bank.lookup("bill")
    life = [event.reference for event in bill.life]
    assert bill.force and life == ["dinner", "bill", "refund-1", "returned-1", "refund-2"], bill
    return last["index"]


async def compare(bank: juno.AsyncLedger, mirror: Mirror, unsigned: int, signed: int) -> None:
    want = {card(n): 1000 - 2 * PURCHASES // CARDS for n in range(CARDS)}
    want |= {"diner": 58, "restaurant": 0, "guest": 75, "network": 2 * PURCHASES + 125}
    want |= {"fees": unsigned + signed, "petty cash": 1_000_000 - signed}
    want["funding"] = -sum(want.values())
    expected: object = {name: (n, n - 25 * (name == "guest")) for name, n in want.items()}
    ledger = {b.account: (b.balance, b.available) for b in await bank.balances()}
    feed = {name: (n, n - mirror.held[name]) for name, n in mirror.balances.items()}
    assert ledger == expected, (ledger, expected)
    assert feed == expected, (feed, expected)
    holds = [(hold.reference, str(hold.amount)) async for hold in bank.open_holds("network")]
    assert holds == [("minibar", "25")], holds


async def day(directory: str) -> None:
    key, gateways = directory + "/keys/bob.key", Gateways(directory)
    async with (
        asyncio.timeout(TIMEOUT),
        gateways.start() as first,
        gateways.start() as second,
        await juno.AsyncLedger.open([first, second], timeout=TIMEOUT) as bank,
        await juno.AsyncLedger.open([first, second], key=key, timeout=TIMEOUT) as shop,
        await juno.AsyncLedger.open([first, second], timeout=TIMEOUT) as consumer,
        asyncio.TaskGroup() as tasks,
    ):
        mirror = Mirror()
        await open_books(bank)
        following = tasks.create_task(mirror.follow(consumer))
        await authorize(bank)
        await tip(bank)
        await settle_late(bank, mirror)
        unsigned, signed = await settle(bank, shop, mirror, gateways)
        last = await refund(bank, shop)
        await mirror.until(lambda: mirror.index >= last)
        following.cancel()
        await compare(bank, mirror, unsigned, signed)


asyncio.run(day(sys.argv[1]))
print("the books agree")
