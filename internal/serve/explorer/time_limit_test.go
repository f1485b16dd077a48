package explorer

import (
	"net/url"
	"testing"
	"time"
)

func TestTimeForPages(t *testing.T) {
	for path, seconds := range map[string]time.Duration{
		"/balance-sheet": 30, "/transfers": 30, "/sql": 30, "/entries": 5, "/": 5,
	} {
		if got := timeFor(&url.URL{Path: path}); got != seconds*time.Second {
			t.Errorf("%s may take %v, want %d seconds", path, got, seconds)
		}
	}
}
