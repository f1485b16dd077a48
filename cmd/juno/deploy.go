package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/contracts"
	"juno/db/hopper"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/write/typed"
	"juno/shell"
)

var hopperDeployVerb = cli.Verb{
	Name: "deploy", Args: "[DIR] CONTRACT...",
	Summary: "deploy or upgrade contracts",
	Help: `  juno hopper deploy books hold escrow --as alice
  juno hopper deploy books my.hop --as alice
  juno hopper deploy --connect town hold --as alice      a cluster

CONTRACT is a .hop file, whose modules are deployed, or one of the bundled contracts:
  ` + strings.Join(contracts.Names(), ", ") + `

Deploying a module that exists upgrades it, and keeps its rows and vaults. If a client other than
you or an operator deployed any of its versions, that needs --adopt.
`,
	Setup: setupHopperDeploy,
}

func setupHopperDeploy(set *flag.FlagSet) cli.Action {
	name := set.String("as", "", "sign as the client with this `name`")
	far := set.String("connect", "", "deploy to the cluster of this client `directory`")
	adopt := set.Bool("adopt", false,
		"upgrade a module that another client has deployed, with its rows and vaults")
	return func(ctx context.Context, c cli.Console, words []string) error {
		path := *far
		if path == "" {
			path, words = words[0], words[1:]
		}
		if len(words) == 0 {
			return cli.Usagef("want DIR CONTRACT..., or --connect DIR CONTRACT...")
		}
		modules, err := readModules(words)
		if err != nil {
			return err
		}
		for i := range modules {
			modules[i].adopt = *adopt
		}
		if *far != "" || backend.IsClientDirectory(path) {
			return deployToCluster(ctx, c, path, *name, modules)
		}
		return deployHere(ctx, c, path, *name, modules)
	}
}

// moduleText is a module as it is sent to a ledger.
type moduleText struct {
	name, text string
	// adopt allows the upgrade of versions that other clients have deployed.
	adopt bool
}

// readModules returns the modules of some contracts. Each name is a .hop file or a bundled
// contract. It keeps only the forms (module NAME …), and fails for a contract that has none.
func readModules(names []string) ([]moduleText, error) {
	var all []moduleText
	for _, name := range names {
		text, err := contractText(name)
		if err != nil {
			return nil, err
		}
		forms, err := hopper.ReadScript(name, text)
		if err != nil {
			return nil, explained(err)
		}
		before := len(all)
		for _, f := range forms {
			if len(f.List) > 1 && f.List[0].Name == "module" {
				all = append(all, moduleText{name: f.List[1].Name, text: text[f.From:f.To]})
			}
		}
		if len(all) == before {
			return nil, fmt.Errorf("%s: there is no (module …) in it", name)
		}
	}
	return all, nil
}

// contractText returns the text of a .hop file. Any other name is taken for a bundled contract.
func contractText(name string) (string, error) {
	if filepath.Ext(name) != ".hop" {
		text, err := contracts.Text(name)
		return text, unknownContract(err)
	}
	return readHopperFile(name)
}

// unknownContract turns the error for an unknown bundled contract into a usage error, which adds
// that a .hop file is accepted too. It returns other errors unchanged.
func unknownContract(err error) error {
	if errors.Is(err, contracts.ErrUnknown) {
		return cli.Usagef("%v, or a file that ends in .hop", err)
	}
	return err
}

// deployHere deploys to the ledger in a directory.
func deployHere(
	ctx context.Context, c cli.Console, path, name string, modules []moduleText,
) (err error) {
	d, err := backend.OpenSession(backendOptions(c), path, name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	return deploy(ctx, c, d, modules)
}

func deployToCluster(
	ctx context.Context, c cli.Console, path, name string, modules []moduleText,
) error {
	k, err := connect(ctx, c, path, name)
	if err != nil {
		return err
	}
	defer k.Close()
	if err := k.AwaitQuorum(ctx); err != nil {
		return err
	}
	if err := k.Signs(name); err != nil {
		return err
	}
	session, err := k.Session(name)
	if err != nil {
		return err
	}
	return deploy(ctx, c, session, modules)
}

// deploy submits modules one at a time, because a module may use the modules before it.
func deploy(ctx context.Context, c cli.Console, to shell.Ledger, modules []moduleText) error {
	if err := new(typed.Rules).Require(ctx, to.Query); err != nil {
		return err
	}
	for _, m := range modules {
		if err := deployModule(ctx, c, to, m); err != nil {
			return fmt.Errorf("deploy %s: %w", m.name, err)
		}
		if err := warnOfUsers(ctx, c, to, m.name); err != nil {
			return fmt.Errorf("what uses %s: %w", m.name, err)
		}
	}
	return nil
}

// deployModule deploys a module, or upgrades it if it exists. An upgrade keeps the module's rows
// and its vaults, which are the accounts that the module controls. So deployModule refuses to
// upgrade a module of which another client has deployed a version, unless that client was an
// operator or --adopt is given.
func deployModule(ctx context.Context, c cli.Console, to shell.Ledger, m moduleText) error {
	before, err := moduleHistory(ctx, to, m.name)
	if err != nil {
		return err
	}
	// The client is empty if the session has no signer. SubmitEach then reports that.
	client := to.Identity().Client
	if foreign := foreignVersion(before, client); foreign != "" && client != "" && !m.adopt {
		return fmt.Errorf("%s. An upgrade keeps the module's rows and vaults: review them and "+
			"its versions in the table modules, then repeat with --adopt", foreign)
	}
	// The form (use NAME :hash H) pins the command to the module's current version. The ledger
	// refuses to upgrade the version of another client who is no operator, unless the command pins
	// it, so a pin would weaken the check, and is sent only with --adopt.
	text := m.text
	if len(before) > 0 && m.adopt {
		text = fmt.Sprintf("(use %s :hash 0h%s)\n%s", m.name, before[len(before)-1].hash, text)
	}
	outcomes, err := to.SubmitEach(ctx, []string{text}, juno.Single, nil)
	if err != nil {
		return err
	}
	if err := outcomeError(&outcomes[0]); err != nil {
		return err
	}
	return reportDeployed(ctx, c, to, m.name, before, outcomes[0].Index)
}

// reportDeployed prints the version that the entry at index has deployed. before has the versions
// that deployModule read before it submitted that entry. reportDeployed fails if another client,
// who is no operator, has deployed a version in between. Pinning the command to a hash cannot
// prevent that, because the other client's version can declare that it also accepts the pinned
// hash.
func reportDeployed(
	ctx context.Context, c cli.Console, to shell.Ledger, name string, before []moduleVersion,
	index juno.Index,
) error {
	after, err := moduleHistory(ctx, to, name)
	own := slices.IndexFunc(after, func(v moduleVersion) bool { return v.index == index })
	if own < 0 {
		return errors.Join(fmt.Errorf("entry %d deployed it, but its history cannot be checked",
			index), err)
	}
	if version := after[own].number; version > 1 {
		fmt.Fprintf(c.Out, "%s upgraded to version %d, entry %d\n", name, version, index)
	} else {
		fmt.Fprintf(c.Out, "%s deployed, entry %d\n", name, index)
	}
	between := slices.DeleteFunc(after[:own], func(v moduleVersion) bool {
		return len(before) > 0 && v.index <= before[len(before)-1].index
	})
	if foreign := foreignVersion(between, to.Identity().Client); foreign != "" {
		return fmt.Errorf("%s, just before this upgrade: do not use the module until you have "+
			"reviewed its rows and vaults", foreign)
	}
	return nil
}

// warnOfUsers warns of the modules that use a module and no longer load after its upgrade, for
// example because they are pinned to another version of it.
func warnOfUsers(ctx context.Context, c cli.Console, to shell.Ledger, module string) error {
	// The column uses is a list such as "a, b". The query adds the separators at both ends, so that
	// only a whole name matches.
	users, err := firstColumn(ctx, to, "SELECT name FROM modules WHERE current AND "+
		"', ' || uses || ',' LIKE '%, ' || ? || ',%'", module)
	if err != nil {
		return err
	}
	for _, user := range users {
		_, err := firstColumn(ctx, to, "SELECT hopper(?)", "(use "+user+")")
		if refused := (*juno.QueryError)(nil); errors.As(err, &refused) {
			fmt.Fprintf(c.Err, "warning: %s uses %s, and stands still now: %s\n", user, module,
				cleanLines(refused.Message))
		} else if err != nil {
			return err
		}
	}
	return nil
}

// firstColumn runs a query with one argument, and returns the texts in its first column.
func firstColumn(ctx context.Context, l shell.Ledger, text, argument string) ([]string, error) {
	return mapRows(ctx, l, text, argument, func(row []juno.Value) string { return row[0].Text })
}

// mapRows runs a query with one argument, and returns the result of read for each row.
func mapRows[T any](
	ctx context.Context, l shell.Ledger, text, argument string, read func([]juno.Value) T,
) (all []T, err error) {
	rows, err := l.Query(ctx, juno.Query{
		Text: text, Args: juno.Args(juno.TextValue(argument)),
	})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for {
		row, ok := rows.Next()
		if !ok {
			return all, rows.Err()
		}
		all = append(all, read(row))
	}
}

// outcomeError returns nil if a command was applied, and otherwise its error or its refusal.
func outcomeError(o *juno.Outcome) error {
	if o.Err != nil || o.Result.Status == juno.StatusOK {
		return o.Err
	}
	return fmt.Errorf("refused, entry %d: %s %s", o.Index, o.Result.Code,
		cleanLines(o.Result.Message))
}

// cleanLines is juno.Clean for a text of several lines.
func cleanLines(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = juno.Clean(lines[i])
	}
	return strings.Join(lines, "\n")
}
