// Answers as judge.py does, with what clients/typescript says. With the argument browser it has
// nothing that only Node has.

import { createInterface } from "node:readline";

const { argv, stdin, stdout } = process;
if (argv[2] === "browser") Object.defineProperty(globalThis, "process", { value: undefined });
const juno = await import("../../../clients/typescript/juno.js");

function judge(what, data, least, witnesses) {
  if (what === "signature") {
    const key = data.subarray(0, 32).toString("hex");
    const good = juno.goodSignature(key, data.subarray(96), data.subarray(32, 96));
    return good ? { proven: [] } : { refused: "a bad signature" };
  }
  const [kind, hash] = what.split("/");
  const ledger = hash || "unpinned";
  const verify = { receipt: juno.verifyAnyResult, export: juno.verifyExport }[kind];
  const read = what.replace(/(^|_)(.)/g, (_, __, letter) => letter.toUpperCase());
  try {
    if (kind === "inherited") {
      return { proven: juno.verifyAnyResult(data, ledger, [], 0, Buffer.from(least, "base64")) };
    }
    if (verify && !least) return { proven: verify(data, ledger) };
    if (verify) return { proven: verify(data, ledger, witnesses, Number(least)) };
    juno.whole(data, juno.formats["read" + read]);
    return { proven: [] };
  } catch (err) {
    if (err instanceof juno.Refused) return { refused: err.message, proven: err.proven };
    throw err;
  }
}

for await (const line of createInterface({ input: stdin })) {
  const [what, data, least, ...witnesses] = line.split(" "); // no data is an empty word
  stdout.write(JSON.stringify(judge(what, Buffer.from(data, "base64"), least, witnesses)) + "\n");
}
