// Signs up a customer: node books.mjs TOKEN URL...

import assert from "node:assert/strict";
import process from "node:process";
import { Books, Ledger, Unavailable } from "../../../../clients/typescript/juno.js";

const [token, ...urls] = process.argv.slice(2);
const books = new Books(urls, { token });
const hash = await books.create("node");
assert.equal(await books.create("node"), hash);
const secret = await books.putToken("node", "web/1", "admin");
const addresses = urls.map((url) => `${url}/node/`);
const ledger = await Ledger.open(addresses, { token: secret, ledger: hash });
await ledger.command("CreateCurrency USD 2");
assert.equal((await books.list()).find((b) => b.ledger === hash).state, "ok");

const until = new Date(Date.now() + 86_400_000);
await books.putToken("node", "seller", "read", { accounts: ["shop"], until });
await assert.rejects(books.putToken("node", "seller", "read", { accounts: undefined }), TypeError);
await assert.rejects(books.putToken("node", "seller", "read", { account: ["shop"] }), TypeError);

await books.revokeToken("node", "web/1");
const [seller, ...others] = await books.tokens("node");
assert.deepEqual([seller.name, seller.accounts, new Date(seller.until), others], ["seller", ["shop"], until, []]);
await assert.rejects(ledger.query("SELECT 1"), { status: 401 });
// A refused connection has sent nothing, so it must not hide a mistyped name.
await assert.rejects(new Books(urls, { token }).revokeToken("node", "typo"), { status: 404 });
await assert.rejects(new Books(urls[0], { token, timeout: 300 }).create("node"), Unavailable);
console.log("OK");
