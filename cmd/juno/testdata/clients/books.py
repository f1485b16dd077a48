"""Signs up a customer: python3 books.py TOKEN URL..."""

import datetime
import sys
import unittest

import juno

check = unittest.TestCase()
token, urls = sys.argv[1], sys.argv[2:]
books = juno.Books(urls, token)
ledger_hash = books.create("python")
check.assertEqual(books.create("python"), ledger_hash)
secret = books.put_token("python", "web/1", "admin")
ledger = juno.Ledger([f"{url}/python/" for url in urls], token=secret)
ledger.command("CreateCurrency USD 2")
check.assertIn((ledger_hash, "ok"), [(b["ledger"], b["state"]) for b in books.list()])

tomorrow = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=1)
books.put_token("python", "seller", "read", accounts=["shop"], until=tomorrow)
with check.assertRaises(TypeError):
    books.put_token("python", "seller", "read", accounts=None)  # type: ignore[arg-type]
with check.assertRaisesRegex(juno.Problem, "^400"):
    books.put_token("python", "seller", "read", accounts="shop")

books.revoke_token("python", "web/1")
check.assertEqual([(t["name"], t["accounts"]) for t in books.tokens("python")], [("seller", ["shop"])])
with check.assertRaisesRegex(juno.Problem, "^401"):
    ledger.query("SELECT 1")
# A refused connection has sent nothing, so it must not hide a mistyped name.
with check.assertRaisesRegex(juno.Problem, "^404"):
    juno.Books(urls, token).revoke_token("python", "typo")
with check.assertRaises(juno.Unavailable):
    juno.Books(urls[0], token, timeout=0.3).create("python")
print("OK")
