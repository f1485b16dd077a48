package explorer

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"juno"
)

// buildContracts lists the current version of each contract. A contract is a program in the ledger,
// and the table modules has a row for each of its versions.
func buildContracts(v *visit) (any, error) {
	t := Table{Caption: "Contracts", Empty: "Nobody has deployed a contract yet."}
	_, err := v.table(&t, partsMax, "SELECT name AS contract, version, uses, deployed_by, "+
		"deployed_index, deployed_at FROM modules WHERE current ORDER BY name LIMIT ?",
		juno.IntegerValue(partsMax))
	return &tables{Intro: "A contract is a program in the ledger that keeps money, and releases " +
		"it by its own rules. Open a contract to read the code that runs.", Tables: []Table{t}}, err
}

// contractPage is one version of a contract.
type contractPage struct {
	Name     string
	Versions []NavLink
	Facts    []Fact
	Source   string
	Changes  []changedLine // the differences from the previous version
	Tables   []Table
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
	shown := int64(0)
	err := v.each("SELECT version, source, current FROM modules WHERE name = ? ORDER BY version",
		func(row []juno.Value) {
			version := row[0].Integer
			sources[version] = cleanLines(row[1].Text)
			// The requested version is shown, or else the current one.
			if row[2].Integer != 0 && shown == 0 ||
				v.values.Get("version") == strconv.FormatInt(version, 10) {
				shown = version
			}
		}, juno.TextValue(name))
	if err != nil {
		return nil, err
	}
	if len(sources) == 0 {
		return nil, missing("contract " + c.Name + " at entry " + indexText(v.At))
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
	functions := Table{Caption: "Functions"}
	_, err = v.table(&functions, partsMax, "SELECT signature, doc FROM functions WHERE module = ?",
		juno.TextValue(name))
	c.Tables = append(c.Tables, functions)
	return c, err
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
