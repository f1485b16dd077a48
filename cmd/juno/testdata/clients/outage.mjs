// Pays before and during an outage, as outage.py does: outage.mjs NAME KEY URL...

import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { credit, debit, Ledger, readKey } from "../../../../clients/typescript/juno.js";

const [name, key, ...urls] = process.argv.slice(2);
const ledger = await Ledger.open(urls, key ? { key: readKey(readFileSync(key, "utf8")) } : {});
const sale = [debit("cash", "1", "USD"), credit("shop", "1", "USD")];
await ledger.post(sale, { memo: `${name}-before` });
console.log("paid before");
await text(process.stdin);
await ledger.post(sale, { memo: `${name}-during` });
