package gateway

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"time"

	"juno"
	"juno/internal/access/proxy"
	"juno/internal/query"
	"juno/internal/text/spreadsheet"
)

// downloadName matches the file names that the parameter name may choose.
var downloadName = regexp.MustCompile(`^[a-z-]{1,40}$`)

// download serves the web UI's CSV file for spreadsheets. It is the CSV of GET /v1/query, except
// that text which a spreadsheet would evaluate is escaped. A browser shows only the name of a
// download, so the name says how many cells were changed, and whether history is missing or there
// are warnings. The query therefore runs twice at the same log entry and time: first to count, then
// to write.
func (g *Gateway) download(w http.ResponseWriter, r *http.Request) error {
	q := queryOf(r.URL.Query())
	var err error
	if q.At, err = indexOf(r.URL.Query().Get("at"), 0); err != nil {
		return err
	}
	ctx := query.WithClock(r.Context(),
		query.Clock{Statement: juno.Millis(time.Now().UnixMilli())})
	var lacks juno.Index
	write := func(to io.Writer) (escaped int, err error) {
		rows, err := g.query(ctx, g.read(r), q)
		if err != nil {
			return 0, err
		}
		defer rows.Close()
		if err := reserveColumns(ctx, rows); err != nil {
			return 0, err
		}
		// This makes the second run read at the same log entry as the first.
		q.At = rows.Head().Index
		sink := &csvSink{out: to, escaper: &spreadsheet.Escaper{}}
		err = copyRows(sink, rows)
		lacks = query.Wrap(rows).Lacks()
		setNotes(w.Header(), "", query.Wrap(rows))
		return sink.escaper.Count, err
	}
	escaped, err := write(io.Discard)
	if err != nil {
		return err
	}
	name := "answer"
	if asked := r.URL.Query().Get("name"); downloadName.MatchString(asked) {
		name = asked
	}
	name = proxy.OriginOf(r).FileName(name)
	if escaped > 0 {
		name += fmt.Sprintf("-%d-escaped", escaped)
	}
	if lacks > 0 {
		name += fmt.Sprintf("-without-entries-1-to-%d", lacks)
	}
	if w.Header().Get(warningHeader) != "" {
		name += "-with-warnings"
	}
	w.Header().Set("Content-Type", typeCSV)
	w.Header().Set("Content-Disposition", `attachment; filename="`+name+`.csv"`)
	w.Header().Set("Juno-Escaped-Cells", strconv.Itoa(escaped))
	_, err = write(w)
	return err
}
