package gateway

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/access/caller"
	"juno/internal/query"
)

// queryBody is the body of POST /v1/query.
type queryBody struct {
	SQL string `json:"sql"`
	// Args are a list, for ?, or an object, for :name.
	Args json.RawMessage `json:"args"`
	// At is the log index at which the statement reads. Zero means the newest entry.
	At       juno.Index `json:"at"`
	RowsMax  int        `json:"rows_max"`
	Dialect  string     `json:"dialect"`
	TimeZone string     `json:"timezone"`
}

// query runs a statement in a query slot, which is held until the rows are closed. The queries that
// a write makes, such as the SELECT of an INSERT, have separate slots, so that readers cannot use
// up the slots that a payment needs.
func (g *Gateway) query(ctx context.Context, l Ledger, q juno.Query) (juno.Rows, error) {
	places := g.writeQueries
	if caller.IsReading(ctx) {
		places = g.queries
	}
	done, err := places.take(caller.From(ctx).Token)
	if err != nil {
		return nil, err
	}
	activity.From(ctx).SetText(q.Text)
	rows, err := l.Query(ctx, q)
	if err == nil && caller.IsReading(ctx) {
		rows = newReservingRows(ctx, rows)
	}
	if err != nil {
		done()
		return nil, err
	}
	return &placedRows{query.Wrap(rows), sync.OnceFunc(done)}, nil
}

// placedRows release their query slot when they are closed.
type placedRows struct {
	query.Rows
	done func()
}

// Close implements juno.Rows.
func (r *placedRows) Close() error {
	defer r.done()
	return r.Rows.Close()
}

// queryJSON is POST /v1/query.
func (g *Gateway) queryJSON(w http.ResponseWriter, r *http.Request) error {
	q, err := readQueryBody(r)
	if err != nil {
		return err
	}
	if r, err = g.prepareRead(w, r, q.At); err != nil {
		return err
	}
	return g.answerRows(w, r, q)
}

// readQueryBody reads the body of a request as a statement, and logs it.
func readQueryBody(r *http.Request) (juno.Query, error) {
	var q queryBody
	if err := readJSON(r, &q); err != nil {
		return juno.Query{}, err
	}
	args, err := readArgs(q.Args)
	if err != nil {
		return juno.Query{}, err
	}
	if q.RowsMax < 0 {
		return juno.Query{}, bad("rows_max is negative", "")
	}
	asked := juno.Query{
		Text: q.SQL, Args: args, At: q.At, RowsMax: q.RowsMax,
		Dialect: q.Dialect, TimeZone: q.TimeZone,
	}
	logRead(r, asked)
	activity.From(r.Context()).SetText(q.SQL)
	return asked, nil
}

// linkForms maps the parameter format to a media type, because a link cannot set Accept.
var linkForms = map[string]string{"json": typeJSON, "ndjson": typeLines, "csv": typeCSV}

// linkParameters are the parameters of GET /v1/query, apart from the arguments.
var linkParameters = []string{"sql", "at", "format", "read", "dialect", "timezone"}

// queryOf returns the statement of a link, with its settings.
func queryOf(values url.Values) juno.Query {
	return juno.Query{
		Text: values.Get("sql"), Dialect: values.Get("dialect"), TimeZone: values.Get("timezone"),
	}
}

// queryText is GET /v1/query?sql=…, for links. Arguments are texts, arg.NAME=VALUE.
func (g *Gateway) queryText(w http.ResponseWriter, r *http.Request) error {
	values := r.URL.Query()
	q := queryOf(values)
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if argument, found := strings.CutPrefix(name, "arg."); found {
			q.Args = append(q.Args, juno.Named(argument, juno.TextValue(values.Get(name))))
		} else if !slices.Contains(linkParameters, name) {
			return bad("There is no parameter "+clip(name),
				strings.Join(linkParameters, ", ")+", arg.NAME")
		}
	}
	if format := values.Get("format"); format != "" {
		if linkForms[format] == "" {
			return bad("There is no format "+clip(format), "json, ndjson, csv")
		}
		r.Header.Set("Accept", linkForms[format])
	}
	var err error
	if q.At, err = indexOf(values.Get("at"), 0); err != nil {
		return err
	}
	return g.answerRows(w, r, q)
}

// indexOf parses a log index, which is at least 1. For an empty text it returns the argument none.
func indexOf(text string, none juno.Index) (juno.Index, error) {
	if text == "" {
		return none, nil
	}
	n, err := strconv.ParseUint(text, 10, 63)
	if err != nil || n == 0 {
		return 0, bad(clip(text)+": want the number of an entry, from 1", "")
	}
	return juno.Index(n), nil
}

// readJSON decodes the body of a request. An unknown field is an error.
func readJSON(r *http.Request, v any) error {
	if err := checkJSON(r); err != nil {
		return err
	}
	d := json.NewDecoder(r.Body)
	d.DisallowUnknownFields()
	if err := d.Decode(v); err != nil {
		return unreadable(err)
	}
	if _, err := d.Token(); err != io.EOF {
		return bad("There is something after the JSON of the body", "")
	}
	return nil
}

func checkJSON(r *http.Request) error {
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind != typeJSON {
		return &problem{
			Status: http.StatusUnsupportedMediaType, Title: "The body is to be JSON",
			Hint: "Content-Type: " + typeJSON,
		}
	}
	return nil
}

// unreadable returns the problem of a body that could not be decoded. It keeps the status of a body
// that was too long, or for which there was no memory.
func unreadable(err error) error {
	if p := problemOf(err); p.Status == http.StatusRequestEntityTooLarge ||
		p.Status == http.StatusTooManyRequests {
		return p
	}
	return bad("The body cannot be read: "+err.Error(), "GET /openapi.json describes it.")
}

// readArgs reads the arguments of a statement.
func readArgs(text json.RawMessage) ([]juno.Arg, error) {
	text = bytes.TrimSpace(text)
	if len(text) == 0 || string(text) == "null" {
		return nil, nil
	}
	var args []juno.Arg
	if text[0] == '[' {
		var all []json.RawMessage
		if err := json.Unmarshal(text, &all); err != nil {
			return nil, bad("args: "+err.Error(), "")
		}
		if len(all) > juno.WriteArgsMax { // no statement takes them, and they need much memory
			return nil, bad(fmt.Sprintf("args: %d arguments, at most %d, or %d for a write",
				len(all), juno.ArgsMax, juno.WriteArgsMax), "")
		}
		for i, one := range all {
			v, err := readValue(one)
			if err != nil {
				return nil, bad(fmt.Sprintf("args[%d]: %v", i, err), "")
			}
			args = append(args, juno.Args(v)...)
		}
		return args, nil
	}
	var all map[string]json.RawMessage
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, bad("args: want a list, or an object of names", "")
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		v, err := readValue(all[name])
		if err != nil {
			return nil, bad("args."+name+": "+err.Error(), "")
		}
		args = append(args, juno.Named(name, v))
	}
	return args, nil
}

// readValue reads an argument: a string, a number, true, false, null, or an object with a type and
// the text of a value, {"type":"amount","value":"12.50"}. A number that is no 64-bit integer
// becomes an exact amount.
func readValue(text json.RawMessage) (juno.Value, error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber() // a number is never taken for a floating-point one
	var v any
	if err := d.Decode(&v); err != nil {
		return juno.Value{}, err
	}
	switch v := v.(type) {
	case nil:
		return juno.Value{}, nil
	case bool:
		return juno.BooleanValue(v), nil
	case string:
		return juno.TextValue(v), nil
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return juno.IntegerValue(n), nil
		}
		amount, err := juno.ParseAmount(v.String())
		if err != nil {
			return juno.Value{}, fmt.Errorf("%s is no exact number", v)
		}
		return juno.AmountValue(amount), nil
	case map[string]any:
		kind, ok1 := v["type"].(string)
		value, ok2 := v["value"].(string)
		if !ok1 || !ok2 || len(v) != 2 {
			break
		}
		of, err := juno.ParseValueKind(kind)
		if err != nil {
			return juno.Value{}, err
		}
		return juno.ParseValue(of, value)
	}
	return juno.Value{}, fmt.Errorf("want a string, a number, true, false, null or " +
		`{"type":"amount","value":"12.50"}`)
}
