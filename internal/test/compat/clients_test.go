package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
)

// newRulesLedgers returns a new ledger and an upgraded one. In both alice holds money, and has
// received a journal entry.
func newRulesLedgers(t *testing.T) []string {
	now := current(t)
	fresh, upgraded := filepath.Join(t.TempDir(), "new"), release("ddd072e").unpack(t, "single")
	now.run(t, "init", fresh, "--clients", "bank,alice")
	now.shell(t, []string{fresh, "--as", "alice"}, "CreateAccount alice", "CreateAccount bob")
	now.shell(t, []string{fresh, "--as", "bank"}, "CreateCurrency USD 2")
	now.run(t, "upgrade", upgraded)
	for _, dir := range []string{fresh, upgraded} {
		now.shell(t, []string{dir, "--as", "bank"}, openAndPost...)
	}
	return []string{fresh, upgraded}
}

// runIn runs a program in the folder of a client library.
func runIn(t *testing.T, source, library string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
	cmd.Dir = filepath.Join(source, "clients", library)
	cmd.Env = append(os.Environ(), "PYTHONPATH=.", "PYTHONDONTWRITEBYTECODE=1")
	got := capture(cmd)
	if got.err != nil {
		t.Errorf("%s in %s: %v\n%s", args[0], cmd.Dir, got.err, got.stderr)
	}
	return got.stdout
}

// useGatewayJS does with the TypeScript client what testdata/use_gateway.py does.
const useGatewayJS = `
import { readFileSync } from "node:fs";
import { Ledger, readKey, verify } from "./juno.js";
const [url, file] = process.argv.slice(1);
const ledger = await Ledger.open(url, { key: readKey(readFileSync(file, "utf8")) });
const paid = await ledger.send("transfer(alice->bob, 1 USD)");
console.log(paid.status, verify(await ledger.receipt(paid.index), ledger.hash)[3].split(":")[0]);
for await (const entry of ledger.follow(1)) if (entry.index === paid.index) break;
`

// The Python and TypeScript clients of the last release pay, verify receipts and follow the log on
// ledgers of the newest rules version.
func TestReleasedLibrariesOnNewRules(t *testing.T) {
	t.Parallel()
	source := lastRelease.source(t)
	script, err := filepath.Abs("testdata/use_gateway.py")
	check(t, err)
	for _, dir := range newRulesLedgers(t) {
		url, key := current(t).gateway(t, dir), filepath.Join(dir, "keys", "alice.key")
		got := runIn(t, source, "python", "python3", script, url, key)
		if !strings.HasPrefix(got, "applied\nE-FUNDS\n") ||
			!strings.HasSuffix(got, "proven\ntransfer(alice->bob, 1 USD)\n") {
			t.Errorf("Python on %s:\n%s", dir, got)
		}
		got = runIn(t, source, "typescript", "node", "--input-type=module", "-e", useGatewayJS,
			url, key)
		if got != "applied proven\n" {
			t.Errorf("TypeScript on %s:\n%s", dir, got)
		}
		got = runIn(t, source, "typescript", "node", "--input-type=module", "-e", refuseJS, url,
			key)
		if got != "E-FUNDS\n" {
			t.Errorf("a refusal in TypeScript on %s:\n%s", dir, got)
		}
	}
}

// refuseJS prints the code of the exception that a refused payment causes in the TypeScript client.
const refuseJS = `
import { readFileSync } from "node:fs";
import { Ledger, readKey } from "./juno.js";
const [url, file] = process.argv.slice(1);
const ledger = await Ledger.open(url, { key: readKey(readFileSync(file, "utf8")) });
await ledger.send("transfer(alice->bob, 99999 USD)").catch((err) => console.log(err.details.code));
`

// Today's library throws the refusal of the last release's gateway, so it can be upgraded before
// the gateways. TestPythonClient checks that for Python.
func TestTypeScriptThrowsRefusalOfReleasedGateway(t *testing.T) {
	t.Parallel()
	before, dir := lastRelease.program(t), filepath.Join(t.TempDir(), "books")
	before.run(t, "init", dir, "--clients", "bank,alice")
	before.shell(t, []string{dir, "--as", "alice"}, "CreateAccount alice", "CreateAccount bob")
	before.shell(t, []string{dir, "--as", "bank"}, "CreateCurrency USD 2",
		"AdjustAccount alice 5 USD")
	url, key := before.gateway(t, dir), filepath.Join(dir, "keys", "alice.key")
	got := runIn(t, moduleRoot, "typescript", "node", "--input-type=module", "-e", refuseJS, url,
		key)
	if got != "E-FUNDS\n" {
		t.Errorf("TypeScript:\n%s", got)
	}
}

// The Python client of the last release pays once for each call, beside atomic batches under its
// key.
func TestReleasedLibrariesShareAKey(t *testing.T) {
	t.Parallel()
	source, now, dir := lastRelease.source(t), current(t), newRulesLedgers(t)[0]
	script, err := filepath.Abs("testdata/share_key.py")
	check(t, err)
	url := now.gateway(t, dir, "--sign-as", "alice")
	runIn(t, source, "python", "python3", script, url, string(now), dir)
	hasRows(t, url, "SELECT count(*) FROM transfers WHERE amount = 0.01", "[[400]]")
}

// Today's clients follow the whole log of a release, with its key changes.
func TestLibrariesFollowKeyChanges(t *testing.T) {
	if !*withReleases {
		t.Skip("needs -releases: run make compat")
	}
	t.Parallel()
	const python = `
import itertools, sys, juno
print(sum(e["type"] == "key" for e in itertools.islice(juno.Ledger(sys.argv[1]).follow(1), 60)))
`
	dir := release("eb8a9c4").upgraded(t, "single")
	url, key := current(t).gateway(t, dir), filepath.Join(dir, "keys", "alice.key")
	if got := runIn(t, moduleRoot, "python", "python3", "-c", python, url); got != "2\n" {
		t.Errorf("Python found %q key changes, want 2", got)
	}
	got := runIn(t, moduleRoot, "typescript", "node", "--input-type=module", "-e", useGatewayJS,
		url, key)
	if got != "applied proven\n" {
		t.Errorf("TypeScript: %s", got)
	}
}

// Today's Python and TypeScript verifiers read exports of such ledgers, and the receipt of an
// upgrade.
func TestVerifiersOnNewRules(t *testing.T) {
	if !*withReleases {
		t.Skip("needs -releases: run make compat")
	}
	t.Parallel()
	now, upgrades := current(t), 0
	upgrade := fmt.Sprint("upgrade to rules version ", juno.RulesVersion())
	proves := func(python, file string) {
		for _, got := range []string{
			runIn(t, moduleRoot, "python", "python3", python, "verify", file, "--unpinned"),
			runIn(t, moduleRoot, "typescript", "node", "verify.js", file, "--unpinned"),
		} {
			if !strings.HasPrefix(got, "proven: entr") {
				t.Errorf("%s: %s", file, got)
			}
		}
	}
	for _, dir := range newRulesLedgers(t) {
		file := filepath.Join(t.TempDir(), "whole.juno")
		now.run(t, "snapshot", "export", dir, file, "--whole")
		proves("juno_export.py", file)
		for line := range strings.Lines(now.run(t, "log", dir)) {
			if strings.Contains(line, upgrade) {
				upgrades++
				receipt := now.run(t, "receipt", dir, strings.Fields(line)[0])
				check(t, os.WriteFile(file, []byte(receipt), 0o600))
				proves("juno.py", file)
			}
		}
	}
	if upgrades != 1 {
		t.Errorf("the logs show %d upgrades, want 1", upgrades)
	}
}
