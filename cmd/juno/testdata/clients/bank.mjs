// Takes one step of a deal: bank.mjs URL KEY STEP FILE [TEXT [COSIGNER...]].

import { readFileSync, writeFileSync } from "node:fs";
import { Declined, Ledger, readKey, Refused, verify } from "../../../../clients/typescript/juno.js";

const [url, key, step, path, text, ...cosigners] = process.argv.slice(2);
const bank = await Ledger.open(url, { key: readKey(readFileSync(key, "utf8")) });
try {
  if (step === "propose") {
    writeFileSync(path, await bank.propose(text, { cosigners, until: "2999-01-01T00:00:00Z" }));
  } else if (step === "cosign") {
    const deal = await bank.readDeal(readFileSync(path));
    writeFileSync(path, await bank.cosign(readFileSync(path), text));
    console.log(`cosigned ${deal.reference} of ${deal.sender.client} ${deal.until.getUTCFullYear()}`);
  } else if (step === "read") {
    const { state, id, warnings } = await bank.readDeal(readFileSync(path));
    console.log([state, id, ...warnings].join("|"));
  } else if (step === "verify") {
    console.log(verify(readFileSync(path, "utf8"), bank.hash).join("\n"));
  } else {
    const sent = bank[step === "submit" ? step : `${step}Deal`](readFileSync(path));
    const outcome = await sent.catch((err) => {
      if (!(err instanceof Declined)) throw err;
      return err.details;
    });
    await bank.prove(outcome);
    console.log(`${outcome.code ?? "applied"} ${outcome.index}`);
  }
} catch (err) {
  if (!(err instanceof Refused || err instanceof RangeError)) throw err;
  console.log(err.message);
}
