package verify

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
)

// queryAssumption is the assumption behind the rows of a query receipt. Witnesses do not remove it.
const queryAssumption = "nobody has the keys of a third or more of the voters of any epoch, " +
	"however old: whoever has can sign any rows, at an entry of that epoch or an invented one"

// columnWidthMax is the width up to which cells are padded.
const columnWidthMax = 40

// String says what is proven, with the statement and a table of the rows. Lines with text from the
// receipt are indented, and control, invisible and look-alike characters are escaped.
func (r *QueryReport) String() string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("proven: at entry %d of %s in ledger %s, the statement", r.Head.Index, r.Head.Time,
		r.Cluster)
	for text := range strings.SplitSeq(r.SQL, "\n") {
		line("    %s", juno.Clean(text))
	}
	line("with %s", r.describeSettings())
	for i, a := range r.Args {
		name := "$" + strconv.Itoa(i+1)
		if a.Name != "" {
			name = ":" + a.Name
		}
		if a.Value.Kind == juno.Null {
			line("with %s = NULL", name)
		} else {
			line("with %s = %s (%s)", name, shown(a.Value), a.Value.Kind)
		}
	}
	if r.At != r.Head.Index {
		line("asked at entry %d, and read further for a time that it names", r.At)
	}
	if len(r.Rows) == 1 {
		line("has exactly this row:")
	} else {
		line("has exactly these %d rows:", len(r.Rows))
	}
	r.describeRows(line)
	for _, limit := range r.limits() {
		line("%s", limit)
	}
	line("%s", r.Reason())
	line("proven: the chain hash of entry %d is %s", r.Head.Index, r.Head.Hash)
	for _, s := range r.Witnesses {
		line("proven: %s has seen that entry, at %s or before; witnesses do not check rows",
			juno.Clean(s.Name), s.At)
	}
	if r.witnessed != nil && len(r.Witnesses) == 0 {
		line("not checked: which witnesses have seen that entry; name their keys with --witness")
	}
	r.entry.describeKnown(line)
	r.Inherited.describe(line, r.Head.Index)
	b.WriteString(r.Recoveries.String())
	describeFaulty(line, r.Voters, r.Faulty)
	line("assumed: %s", queryAssumption)
	line("not proven: that later entries have not changed the result; juno diff checks that")
	if !r.Pinned {
		line(notPinned)
	}
	return unmistakable(b.String())
}

// Reason returns the line of a report that says who has signed the rows.
func (r *QueryReport) Reason() string {
	return fmt.Sprintf("because that was signed in epoch %d by %s", r.Epoch,
		describeSigners(r.Signers, r.Faulty))
}

// describeSettings lists the settings of the statement, including the default dialect and time
// zone.
func (r *QueryReport) describeSettings() string {
	all := map[string]string{"dialect": juno.DialectJuno, "timezone": "UTC"}
	maps.Copy(all, r.Settings)
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(all)) {
		pairs = append(pairs, name+" = "+quoted(all[name]))
	}
	return strings.Join(pairs, ", ")
}

func (r *QueryReport) describeRows(line func(string, ...any)) {
	table := [][]string{make([]string, len(r.Columns)), make([]string, len(r.Columns))}
	for k, c := range r.Columns {
		table[0][k], table[1][k] = shownText(c.Name), "("+c.Kind.String()+")"
	}
	for _, row := range r.Rows {
		cells := make([]string, len(row))
		for k, v := range row {
			// In a Boolean column, show the integers 0 and 1 as false and true.
			if r.Columns[k].Kind == juno.Boolean && v.Kind == juno.Integer && v.Integer>>1 == 0 {
				v.Kind = juno.Boolean
			}
			cells[k] = shown(v)
		}
		table = append(table, cells)
	}
	widths := make([]int, len(r.Columns))
	for _, cells := range table {
		for k := range cells {
			widths[k] = min(max(widths[k], utf8.RuneCountInString(cells[k])), columnWidthMax)
		}
	}
	for _, cells := range table {
		for k := range cells {
			switch r.Columns[k].Kind {
			case juno.Integer, juno.Exact, juno.Float, juno.LogIndex:
				cells[k] = fmt.Sprintf("%*s", widths[k], cells[k])
			default:
				cells[k] = fmt.Sprintf("%-*s", widths[k], cells[k])
			}
		}
		line("    %s", strings.TrimRight(strings.Join(cells, " | "), " "))
	}
}

// shown formats a value for people.
func shown(v juno.Value) string {
	switch v.Kind {
	case juno.Null:
		return "NULL"
	case juno.Boolean:
		return strconv.FormatBool(v.Integer != 0)
	case juno.LogIndex:
		return strconv.FormatInt(v.Integer, 10)
	case juno.Instant:
		return juno.Millis(v.Integer).String()
	}
	return shownText(v.Plain())
}

// shownText quotes a text that could be taken for NULL, for several cells, or for another text.
func shownText(s string) string {
	if s == "" || s == "NULL" || s != strings.TrimSpace(s) || strings.ContainsAny(s, `|"\`) ||
		s != unmistakable(juno.Clean(s)) {
		return quoted(s)
	}
	return s
}

func quoted(s string) string {
	s = strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(s)
	return `"` + unmistakable(juno.Clean(s)) + `"`
}

// MarshalJSON returns the report for programs. Its fields query, columns and rows are written as in
// the receipt's text.
func (r *QueryReport) MarshalJSON() ([]byte, error) {
	// Format a receipt that has only the statement and its result. Unmarshal then copies the fields
	// query, columns and rows from it into out.
	text, err := juno.FormatQueryReceipt(&juno.QueryReceipt{
		Genesis: &juno.Genesis{}, SQL: r.SQL, Settings: r.Settings, Args: r.Args, At: r.At,
		Columns: r.Columns, Rows: r.Rows,
	})
	if err != nil {
		return nil, err
	}
	var out struct {
		Verified  bool            `json:"verified"`
		Ledger    string          `json:"ledger"`
		Pinned    bool            `json:"pinned"`
		Entry     PosRecord       `json:"entry"`
		Time      string          `json:"time"`
		Query     json.RawMessage `json:"query"`
		Columns   json.RawMessage `json:"columns"`
		Rows      json.RawMessage `json:"rows"`
		Epoch     uint32          `json:"epoch"`
		Answered  []string        `json:"answered"`
		Witnesses []SeenRecord    `json:"witnesses,omitempty"`
		Assumed   string          `json:"assumed"`
		Limits    []string        `json:"limits,omitempty"`

		Recoveries  []RecoveryRecord   `json:"recoveries,omitempty"`
		InheritedBy *InheritanceRecord `json:"inherited_by,omitempty"`
	}
	err = json.Unmarshal(text, &out)
	out.Verified, out.Ledger, out.Pinned = true, r.Cluster.String(), r.Pinned
	out.Entry, out.Time, out.Epoch = posRecord(r.Head.Pos), r.Head.Time.String(), r.Epoch
	out.Answered, out.Witnesses = names(r.Signers), seenRecords(r.Witnesses)
	out.Assumed, out.Limits = queryAssumption, r.limits()
	out.Recoveries, out.InheritedBy = r.Recoveries.Records(), r.Inherited.record()
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	err = cmp.Or(err, encoder.Encode(out))
	return []byte(b.String()), err
}
