// Prints juno.d.ts: the declarations of src in one file, which needs no other package.

import { generateDtsBundle } from "dts-bundle-generator";

const output = { noBanner: true, exportReferencedTypes: false };
const [types] = generateDtsBundle([{ filePath: "src/juno.ts", output }]);
process.stdout.write("// Built of src by: npm run build\n\n");
// Uint8Array has no type parameter before TypeScript 5.7.
process.stdout.write(types.replaceAll(/(?<=Uint8Array)<ArrayBuffer(Like)?>/g, ""));
