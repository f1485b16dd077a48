package datadir

import (
	"strings"
	"testing"

	"juno/internal/sys/vfs"
)

func TestCacheFollowsMemory(t *testing.T) {
	d := &Directory{Path: t.TempDir(), fsys: vfs.OS{}}
	for _, c := range []struct {
		memory, cache string
		want          int64
		refusal       string
	}{
		{"", "", defaultSettings().CacheBytes, ""},
		{"0", "", defaultSettings().CacheBytes, ""},
		{"536870912", "", 112 << 20, ""},
		{"536870912", "9000000", 9000000, ""},
		{"536870912", "536870912", 0, "does not fit into memory_bytes"},
		{"1GiB", "", 0, "without a unit: 1073741824"},
		{"", "64MiB", 0, "without a unit"},
		{"268435455", "", 0, "from 268435456"},
	} {
		s, err := d.Settings(func(name string) (string, bool) {
			v := map[string]string{"JUNO_MEMORY_BYTES": c.memory, "JUNO_CACHE_BYTES": c.cache}[name]
			return v, v != ""
		})
		if c.refusal == "" && (err != nil || s.CacheBytes != c.want) ||
			c.refusal != "" && (err == nil || !strings.Contains(err.Error(), c.refusal)) {
			t.Errorf("%+v: got a cache of %d bytes, %v", c, s.CacheBytes, err)
		}
	}
}
