package schema

import (
	"maps"
	"slices"
	"testing"
)

func TestEveryColumnHasARelease(t *testing.T) {
	_, added := releases()
	unused := maps.Clone(added)
	for _, name := range LedgerNames() {
		var newest Release
		for _, c := range Ledger(name).Columns {
			key := name + "." + c.Name
			if _, listed := added[key]; !listed {
				t.Errorf("%s has no release: list it under [unreleased] in releases.txt", key)
			} else if !c.Hidden && c.Release < newest {
				t.Errorf("%s follows a column of %s: new columns go last", key, newest)
			}
			if !c.Hidden {
				newest = max(newest, c.Release)
			}
			delete(unused, key)
		}
	}
	if len(unused) > 0 {
		t.Errorf("releases.txt has columns that do not exist: %v", slices.Sorted(maps.Keys(unused)))
	}
}
