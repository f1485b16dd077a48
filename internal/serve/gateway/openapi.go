package gateway

import (
	_ "embed"
	"fmt"
	"net/http"

	"juno/internal/access/proxy"
)

// document describes every request and answer, in OpenAPI 3.0.
//
//go:embed openapi.json
var document []byte

// openAPI is GET /openapi.json.
func openAPI(w http.ResponseWriter, r *http.Request) error {
	w.Header().Set("Content-Type", typeJSON)
	text := document
	// Clients take the root as the default server, so behind a prefix the document gets a member
	// "servers", which is inserted after its opening brace.
	if prefix := proxy.OriginOf(r).Prefix; prefix != "" {
		text = fmt.Appendf(nil, `{"servers":[{"url":%q}],%s`, prefix, document[1:])
	}
	_, _ = w.Write(text)
	return nil
}
