package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno/contracts"
	"juno/db/hopper"
	"juno/db/hopper/script"
	"juno/internal/cli"
)

var hopperVerb = cli.Verb{
	Name:    "hopper",
	Summary: "develop, test and deploy contracts",
	Help: `  juno hopper deploy books hold
  juno hopper repl
  juno hopper test hold.hop
  juno hopper check hold.hop
  juno hopper fmt hold.hop
  juno hopper doc withdraw!
`,
	Verbs: []cli.Verb{
		hopperDeployVerb,
		hopperCopyVerb,
		{
			Name: "test", Args: "FILE...",
			Summary: "run contract tests",
			Help: `  juno hopper test escrow.hop hold.hop
  juno hopper test limits      the tests of a bundled contract

Each file runs on a fresh ledger, with the accounts alice, bob and carol and money in USD and EUR,
or with the state that --prelude creates. The exit code is 1 if an expectation fails. A command that
passes here but that a new ledger would refuse gets a warning.
`,
			Setup: setupHopperTest,
		},
		{
			Name: "check", Args: "FILE...",
			Summary: "check contracts for errors, without running tests",
			Help: `  juno hopper check escrow.hop

It also warns of modules that are valid but probably mistaken: one that accepts money and cannot
return it, or only to keys that may be lost by then; one that no one can upgrade, or that the first
client to try can. Warnings do not change the exit code.
`,
			Setup: cli.NoFlags(hopperCheck),
		},
		hopperReplVerb,
		hopperCostVerb,
		{
			Name: "fmt", Args: "FILE...", Summary: "format files in the canonical style",
			Help: `  juno hopper fmt escrow.hop
  juno hopper fmt --diff escrow.hop      list the files that would change
`,
			Setup: setupHopperLayout,
		},
		{
			Name: "doc", Args: "[NAME]",
			Summary: "describe built-in functions, or those of a contract",
			Help: `  juno hopper doc transfer!
  juno hopper doc hold           a bundled contract; my.hop: a file
`,
			Setup: cli.NoFlags(hopperDoc),
		},
	},
}

func setupHopperTest(set *flag.FlagSet) cli.Action {
	prelude := set.String("prelude", "", "the `file` that prepares the ledger of each test")
	return func(_ context.Context, c cli.Console, files []string) error {
		r := script.Runner{Prelude: script.Prelude, Ran: func(ran *script.Command) { warn(c, ran) }}
		if *prelude != "" {
			text, err := readHopperFile(*prelude)
			if err != nil {
				return err
			}
			r.Prelude = text
		}
		failed := 0
		for _, file := range files {
			failures, err := runScript(&r, file)
			if err != nil {
				return err
			}
			for _, f := range failures {
				fmt.Fprintln(c.Out, f)
			}
			if failed += len(failures); len(failures) == 0 {
				fmt.Fprintf(c.Out, "ok  %s\n", file)
			}
		}
		if failed > 0 {
			return fmt.Errorf("%d expectations are not met", failed)
		}
		return nil
	}
}

// warn prints a warning if a new ledger would refuse a command that a script has run.
func warn(c cli.Console, ran *script.Command) {
	warning := ran.Warning
	operator := slices.ContainsFunc(ran.Signers, func(s hopper.Signer) bool { return s.Operator })
	// The names of the bundled contracts are reserved: only an operator may deploy the first
	// version.
	for _, op := range ran.Ops {
		if op.Kind == hopper.OpDeploy && op.Version == 1 && !operator &&
			slices.Contains(contracts.Names(), op.Name) {
			warning = "in a new ledger only an operator deploys a module named " + op.Name
		}
	}
	if warning != "" {
		fmt.Fprintf(c.Err, "%s:%d: warning: %s\n", ran.Form.Pos.Source, ran.Form.Pos.Line,
			cleanLines(warning))
	}
}

// explained formats a Hopper error with its position, its code and the source line. It returns
// other errors unchanged.
func explained(err error) error {
	var e *hopper.Error
	if !errors.As(err, &e) {
		return err
	}
	text := strings.TrimPrefix(e.Explain(), e.Pos.String()+": ")
	return fmt.Errorf("%s: %s %s", e.Pos, e.Code, text)
}

// runScript runs a .hop file, or the tests of a bundled contract.
func runScript(r *script.Runner, file string) ([]script.Failure, error) {
	text, err := readScript(r, file)
	if err != nil {
		return nil, err
	}
	failures, err := r.Run(file, text)
	return failures, explained(err)
}

// readScript returns the text of a .hop file, or the tests of a bundled contract. It also sets
// r.Load, so that the script can load the contracts that it tests.
func readScript(r *script.Runner, file string) (string, error) {
	if filepath.Ext(file) != ".hop" {
		r.Load = func(string) (string, error) { return contracts.Text(file) }
		text, err := contracts.Test(file)
		return text, unknownContract(err)
	}
	r.Load = func(name string) (string, error) {
		return loadContract(filepath.Dir(file), name)
	}
	text, err := readHopperFile(file)
	name := strings.TrimSuffix(file, ".hop")
	if errors.Is(err, fs.ErrNotExist) && slices.Contains(contracts.Names(), name) {
		err = fmt.Errorf("%w; juno hopper copy %s writes the one that comes with juno", err, name)
	}
	return text, err
}

// hopperCheck deploys the modules of some files to a temporary ledger, and prints their errors and
// warnings.
func hopperCheck(_ context.Context, c cli.Console, files []string) error {
	r := script.Runner{Prelude: script.Prelude, ModulesOnly: true}
	var found error
	for _, file := range files {
		text, err := readScript(&r, file)
		if err != nil {
			return err
		}
		failures, err := r.Run(file, text)
		if err != nil {
			return explained(err)
		}
		for _, f := range failures {
			fmt.Fprintln(c.Out, f)
			found = errors.New("not all modules are right")
		}
		forms, err := hopper.ReadScript(file, text)
		if err != nil {
			return err
		}
		for _, w := range hopper.Lint(forms) {
			fmt.Fprintln(c.Out, w)
		}
	}
	return found
}

func setupHopperLayout(set *flag.FlagSet) cli.Action {
	diff := set.Bool("diff", false, "list the files that would change, without changing them")
	return func(_ context.Context, c cli.Console, files []string) error {
		for _, file := range files {
			text, err := readHopperFile(file)
			if err != nil {
				return err
			}
			after, err := hopper.Layout(file, text)
			if err != nil {
				return explained(err)
			}
			if text == after {
				continue
			}
			fmt.Fprintln(c.Out, file)
			if !*diff {
				if err := os.WriteFile(file, []byte(after), 0o644); err != nil {
					return err
				}
			}
		}
		return nil
	}
}

// hopperDoc implements juno hopper doc. Without a word, it lists all built-in functions and forms.
func hopperDoc(_ context.Context, c cli.Console, words []string) error {
	found := false
	show := func(all []hopper.Function, name string) {
		for _, f := range all {
			if name == "" || name == f.Name {
				found = true
				fmt.Fprintln(c.Out, strings.TrimRight(f.Signature+"\n    "+f.Doc, " \n"))
			}
		}
	}
	show(append(hopper.Functions(), hopper.Forms()...), strings.Join(words, ""))
	// The word is no built-in function. It may name a contract, as in hold or my.hop, or one
	// function of a bundled contract, as MODULE.FUNCTION.
	if !found {
		contract, name := words[0], ""
		if module, _, is := strings.Cut(contract, "."); is && filepath.Ext(contract) != ".hop" {
			contract, name = module, words[0]
		}
		if text, err := loadContract(".", contract); err == nil {
			show(hopper.FunctionsOf(text), name)
		}
	}
	if !found {
		return fmt.Errorf("no function %q; juno hopper doc lists all", words[0])
	}
	return nil
}
