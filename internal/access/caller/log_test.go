package caller

import (
	"log/slog"
	"strings"
	"testing"
)

func TestFieldBoundary(t *testing.T) {
	longest := strings.Repeat("x", fieldBytesMax)
	for query, want := range map[string]string{
		longest: longest, longest + "y": longest + "…", longest[1:] + "é": longest[1:] + "…",
	} {
		var line strings.Builder
		c := Caller{Log: slog.New(slog.NewTextHandler(&line, nil))}
		c.LogRead("", query, nil)
		if got := line.String(); !strings.HasSuffix(got, " sql="+want+"\n") {
			t.Errorf("%d bytes: the line ends with %q", len(query), got[len(got)-10:])
		}
	}
}
