package datadir

import (
	"strings"
	"testing"
)

func TestClientNameBoundary(t *testing.T) {
	at, above := CheckClientName(strings.Repeat("a", 64)), CheckClientName(strings.Repeat("a", 65))
	if at != nil || above == nil {
		t.Errorf("64 bytes: %v; 65: %v", at, above)
	}
}

func TestQuerySettingBoundaries(t *testing.T) {
	s := defaultSettings()
	if s.QueryTime.String() != "5m0s" || s.QueryRowsMax != 50_000_000 {
		t.Errorf("the defaults are %s and %d rows", s.QueryTime, s.QueryRowsMax)
	}
	for name, values := range map[string][2]string{
		"query_time": {"24h", "24h1ns"}, "query_rows_max": {"1000000000", "1000000001"},
	} {
		if at, above := s.set(name, values[0]), s.set(name, values[1]); at != nil || above == nil {
			t.Errorf("%s = %s: %v; above: %v", name, values[0], at, above)
		}
	}
}
