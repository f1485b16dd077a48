package gateway

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// readParameters lists the URL parameters of the routes that read the ledger. All of them also take
// the parameter read. GET /v1/query checks its own, because it has one for each argument.
var readParameters = map[string][]string{
	"GET /v1/head":                       nil,
	"GET /v1/genesis":                    nil,
	"GET /v1/epochs":                     {"from"},
	"GET /v1/status":                     nil,
	"POST /v1/query":                     nil,
	"POST /v1/query/receipt":             nil,
	"GET /v1/accounts":                   {"after", "at"},
	"GET /v1/accounts/{name}":            {"at"},
	"GET /v1/accounts/{name}/history":    {"from", "after", "at"},
	"GET /v1/balances":                   {"account", "date", "after", "at"},
	"GET /v1/journal":                    {"reference", "client", "at"},
	"GET /v1/pending":                    {"reference", "client", "at"},
	"GET /v1/entries/{index}":            {"journal", "pending", "balances"},
	"GET /v1/entries/{index}/receipt":    nil,
	"GET /v1/keys/{key}":                 nil,
	"GET /v1/requests/{client}/{number}": nil,
	"GET /v1/entries": {
		"from", "limit", "follow", "payload", "journal", "pending", "balances",
	},
}

// checkReadParameters refuses a parameter of a read that is unknown, repeated or empty. A
// misspelled or empty filter would otherwise select everything.
func checkReadParameters(r *http.Request, to *route) error {
	names, listed := readParameters[to.pattern]
	if !listed || r.URL.RawQuery == "" {
		return nil
	}
	given, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return bad("The parameters cannot be read: "+err.Error(), "Percent-encode values.")
	}
	names = append(slices.Clip(names), "read")
	for _, name := range slices.Sorted(maps.Keys(given)) {
		switch values := given[name]; {
		case !slices.Contains(names, name):
			return bad("There is no parameter "+clip(name), strings.Join(names, ", "))
		case len(values) > 1:
			return bad("The parameter "+name+" is given twice", "")
		// An empty after is allowed, and asks for the first page.
		case values[0] == "" && name != "after":
			return bad("The parameter "+name+" is empty", "Give a value, or leave it out.")
		}
	}
	return nil
}
