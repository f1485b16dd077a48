package datadir

import (
	"flag"
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/access/budget"
	"juno/internal/test/testenv"
)

var _ = flag.Bool("rewrite", false, "write the Settings table of docs/reference/REFERENCE.md anew")

// describedSetting is a paragraph of settingsText: a description, a name and its default.
var describedSetting = regexp.MustCompile(`(?m)\n\n((?:# .*\n)+)# (\w+) = ?(.*)$`)

// TestSettingsTable generates the table of settings in docs/reference/REFERENCE.md from the
// juno.conf of a new directory, and checks that this file has every setting with its real default.
func TestSettingsTable(t *testing.T) {
	ranges := map[string]string{
		"snapshots_kept":      fmt.Sprint("1 to ", snapshotsKeptMax),
		"query_time":          fmt.Sprintf("up to %.0fh", queryTimeMax.Hours()),
		"query_rows_max":      fmt.Sprint("1 to ", queryRowsMax),
		"memory_bytes":        byteRange(budget.MemoryBytesMin, budget.MemoryBytesMax),
		"cache_bytes":         byteRange(budget.CacheBytesMin, budget.CacheBytesMax),
		"archive_cache_bytes": byteRange(archiveCacheBytesMin, archiveCacheBytesMax),
		"size_bytes_max":      byteRange(sizeBytesMin, sizeBytesMax),
	}
	rows, missing := [][]string{{"Name", "Default", "Range", "Meaning"}}, slices.Clone(settingNames)
	for _, m := range describedSetting.FindAllStringSubmatch(settingsText, -1) {
		name, value := m[2], m[3]
		missing = slices.DeleteFunc(missing, func(other string) bool { return other == name })
		if value != "" {
			checkDefault(t, name, value)
			value = "`" + value + "`"
		}
		meaning := strings.Join(strings.Fields(strings.ReplaceAll(m[1], "# ", "")), " ")
		rows = append(rows, []string{"`" + name + "`", value, ranges[name], meaning})
	}
	if len(missing) > 0 {
		t.Errorf("settingsText does not describe %v", missing)
	}
	testenv.Table(t, filepath.Join("..", "docs", "reference", "REFERENCE.md"), "Settings", rows)
}

func checkDefault(t *testing.T, name, value string) {
	t.Helper()
	s := defaultSettings()
	err := s.set(name, value)
	if err != nil || !reflect.DeepEqual(s, defaultSettings()) {
		t.Errorf("%s = %s is not the default (%v)", name, value, err)
	}
}

func byteRange(least, most int64) string {
	return fmt.Sprintf("%d MiB to %d GiB", least>>20, most>>30)
}
