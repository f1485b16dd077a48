package explorer

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"juno"
	"juno/internal/access/scope"
)

// buildContracts lists the current version of each contract. A contract is a program in the ledger,
// and the table modules has a row for each of its versions.
func buildContracts(v *visit) (any, error) {
	empty, err := v.none("contracts", "Nobody has deployed a contract yet.")
	if err != nil {
		return nil, err
	}
	t := Table{Caption: "Contracts", Empty: empty}
	err = v.paged(&t, partsMax, "SELECT name AS contract, version, uses, deployed_by, "+
		"deployed_index, deployed_at FROM modules WHERE current ORDER BY name")
	return &tables{Intro: "A contract is a program in the ledger that keeps money, and releases " +
		"it by its own rules. Open a contract to read the code that runs.", Tables: []Table{t}}, err
}

// contractPage is one version of a contract.
type contractPage struct {
	Name      string
	Versions  []NavLink
	Facts     []Fact
	Source    string
	Changes   []changedLine // the differences from the previous version
	Functions Table
}

// Heading returns the title of the page.
func (c *contractPage) Heading() string { return c.Name }

// changedLine is a line of a diff. Kind is "added", "removed", "place" for the header of a hunk, or
// empty.
type changedLine struct{ Text, Kind string }

func buildContract(v *visit) (any, error) {
	name := v.values.Get("name")
	c := &contractPage{Name: juno.Clean(name)}
	sources := map[int64]string{}
	// deployed is the log entry of the version that is shown. It is 0 if that is not retained.
	var shown, deployed int64
	current, asked := false, v.values.Get("version")
	err := v.each("SELECT version, source, current, deployed_index FROM modules WHERE name = ? "+
		"ORDER BY version", func(row []juno.Value) {
		sources[row[0].Integer] = cleanLines(row[1].Text)
		// The requested version is shown, or else the current one.
		if asked == "" && row[2].Integer != 0 || asked == plain(&row[0]) {
			shown, current, deployed = row[0].Integer, row[2].Integer != 0, row[3].Integer
		}
	}, juno.TextValue(name))
	if err != nil {
		return nil, err
	}
	if len(sources) == 0 {
		return nil, v.absent("contract "+c.Name, scope.From(v.ctx).CoversModule(name))
	}
	if shown == 0 {
		return nil, missing("version " + oneLine(asked) + " of the contract " + c.Name +
			" at entry " + indexText(v.At))
	}
	// The versions are taken from the rows, because they need not begin at 1.
	for _, version := range slices.Sorted(maps.Keys(sources)) {
		text := strconv.FormatInt(version, 10)
		c.Versions = append(c.Versions,
			NavLink{"Version " + text, v.here("version", text), version == shown})
	}
	c.Source = sources[shown]
	if old, found := sources[shown-1]; found {
		c.Changes = compare(old, c.Source)
	}
	c.Facts, err = v.facts("SELECT version, guard AS who_may_upgrade, uses, hash AS source_hash, "+
		"deployed_by, deployed_index, deployed_at FROM modules WHERE name = ? AND version = ?",
		juno.TextValue(name), juno.IntegerValue(shown))
	if err != nil {
		return nil, err
	}
	if current {
		deployed = int64(v.At)
	}
	return c, c.readFunctions(v, name, shown, deployed)
}

// readFunctions reads the functions of a version, as they were at a log index. The table functions
// lists only the version that runs then.
func (c *contractPage) readFunctions(v *visit, name string, version, at int64) error {
	c.Functions = Table{
		Caption: "Functions", Empty: "The functions of this version are listed only in its source.",
	}
	if at == 0 {
		return nil
	}
	return unlessRefused(v.paged(&c.Functions, partsMax, fmt.Sprintf("SELECT signature, doc "+
		"FROM functions AS OF %[1]d WHERE module = ?1 AND EXISTS (SELECT 1 FROM modules "+
		"AS OF %[1]d WHERE name = ?1 AND current AND version = ?2)", at), juno.TextValue(name),
		juno.IntegerValue(version)))
}

// compare returns a unified diff of two texts.
func compare(old, text string) []changedLine {
	var all []changedLine
	lines := strings.Split(string(diff.Diff("", []byte(old+"\n"), "", []byte(text+"\n"))), "\n")
	for i, line := range lines {
		// The first three lines of the diff only name the files.
		if i < 3 || line == "" {
			continue
		}
		kinds := map[byte]string{'+': "added", '-': "removed", '@': "place"}
		all = append(all, changedLine{line, kinds[line[0]]})
	}
	return all
}
