package objects

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
)

// pageOfBytes answers every request with a body of that length.
type pageOfBytes int

func (n pageOfBytes) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{Body: io.NopCloser(bytes.NewReader(make([]byte, n)))}, nil
}

func TestListingPageBoundary(t *testing.T) {
	for n, ok := range map[pageOfBytes]bool{16 << 20: true, 16<<20 + 1: false} {
		r := httptest.NewRequest(http.MethodGet, "/?list-type=2", nil)
		answer, err := (&stallDetector{n, idleMax}).RoundTrip(r)
		if (err == nil) != ok {
			t.Errorf("a page of %d bytes: %v", n, err)
		}
		if err == nil {
			answer.Body.Close()
		}
	}
}
