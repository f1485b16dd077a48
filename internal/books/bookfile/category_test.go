package bookfile

import (
	"strings"
	"testing"
)

func TestAConversionAccountThatCountsAsCapitalIsReported(t *testing.T) {
	for name, want := range map[string]bool{"equity:swap": true, "equity:swap:conversion": false} {
		got := describe(t, []byte("date,amount\n2025-03-04,-30\n"),
			bank+"; currency USD; conversion-account "+name)
		if strings.Contains(got, "as capital") != want {
			t.Errorf("%s: %s", name, got)
		}
	}
}
