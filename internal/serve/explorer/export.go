package explorer

import (
	"encoding/json"
	"net/url"

	"juno"
)

// exportLinks are the downloads of a page's whole result. The files and the receipt are read
// as of the entry that the page shows, so they match the page even if more entries commit. The
// exception is a limited reader's receipt for the present, which names no entry. Moves is then
// true, and site.js compares its rows with the page's.
type exportLinks struct {
	// These are the addresses of the page in the formats xlsx, csv and print.
	Excel, Spreadsheet, Print string

	CSV, JSON   string // the rows of the statement
	Console     string // the statement in the SQL console; empty on that page
	Receipt     string // the body of POST /v1/query/receipt; empty if it would be refused
	NoReceipt   string // says why Receipt is empty
	ReceiptFile string
	Moves       bool
	Name        string // the beginning of the files' names
	At          juno.Index
}

// export returns the downloads of a page. q is its statement, and has no arguments.
func (v *visit) export(name string, q juno.Query) (*exportLinks, error) {
	request := map[string]any{"sql": q.Text, "at": v.At}
	file := v.FileName(name) + "-" + indexText(v.At)
	limited, err := v.limited()
	if err != nil {
		return nil, err
	}
	// A limited reader may not name another client's entry in a receipt, and the newest entry may
	// be one. So its receipt for the present names no entry, and for the past it gets a receipt
	// only at an entry of its own.
	if limited && !v.Past {
		delete(request, "at")
		file = v.FileName(name)
	}
	values := url.Values{"sql": {q.Text}, paramAt: {indexText(v.At)}}
	for name, value := range map[string]string{"dialect": q.Dialect, "timezone": q.TimeZone} {
		if value != "" {
			request[name] = value
			values.Set(name, value)
		}
	}
	if read := v.values.Get(paramRead); read != "" {
		values.Set(paramRead, read)
	}
	body, err := json.Marshal(request)
	query := values.Encode()
	e := &exportLinks{
		Excel: v.rendered(formatXLSX), Spreadsheet: v.rendered(formatCSV),
		Print: v.rendered(formatPrint),
		CSV:   v.Prefix + "/v1/query?format=csv&" + query,
		JSON:  v.Prefix + "/v1/query?" + query,

		Receipt: string(body), Name: v.FileName(name), At: v.At,
		ReceiptFile: file + ".receipt.json", Moves: limited && !v.Past,
	}
	if limited && v.Past && err == nil {
		var own []juno.Value
		own, err = v.one("SELECT 1 FROM commands WHERE log_index = ?", juno.IndexValue(v.At))
		if own == nil {
			e.Receipt, e.NoReceipt = "", "For a receipt, go back to now."
		}
	}
	if v.Packed() != "" {
		e.Receipt, e.NoReceipt = "", "Only a node can sign a receipt."
	}
	if v.page != "/sql" {
		e.Console = v.Link("/sql", "sql", q.Text)
	}
	return e, err
}
