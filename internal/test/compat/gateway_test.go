package compat

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testcluster"
)

// gateway starts juno gateway with these arguments, and returns its URL.
func (p program) gateway(t *testing.T, args ...string) string {
	t.Helper()
	address := testcluster.Address(t, 1)
	p.serve(t, address, append([]string{"gateway"}, args...)...)
	return "http://" + address
}

// request sends an HTTP request, with a JSON body unless that is empty. headers has names and
// values in turn. A header without a value is left out.
func request(t *testing.T, method, url, body string, headers ...string) (status int, text string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	check(t, err)
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	for header := range slices.Chunk(headers, 2) {
		if header[1] != "" {
			req.Header.Set(header[0], header[1])
		}
	}
	resp, err := (&http.Client{Timeout: patience}).Do(req)
	check(t, err)
	defer resp.Body.Close()
	response, err := io.ReadAll(resp.Body)
	check(t, err)
	return resp.StatusCode, string(response)
}

// hasRows requires the rows of a query over HTTP. want is their JSON, as in [["a",1]].
func hasRows(t *testing.T, url, sql, want string) {
	t.Helper()
	status, text := request(t, "POST", url+"/v1/query", string(encode(t, row{"sql": sql})))
	if status != http.StatusOK {
		t.Fatalf("%s: status %d: %s", sql, status, text)
	}
	got := encode(t, decodeAll[struct{ Rows json.RawMessage }](t, text)[0].Rows)
	if string(got) != want {
		t.Errorf("%s: got %s, want %s", sql, got, want)
	}
}
