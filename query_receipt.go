package juno

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// QueryReceiptCellsMax bounds the rows of a query receipt times its columns. Its text is bounded by
// ReceiptBytesMax.
const QueryReceiptCellsMax = 1_000_000

const (
	queryReceiptFamily = "juno query receipt "
	queryReceiptFormat = queryReceiptFamily + "1"
)

// QueryReceipt proves, offline, the result of one SQL statement at one position of a ledger: f+1
// voters have signed the statement, the position and the rows (docs/RECEIPTS.md). Package verify
// checks it. Until then, every field is only a claim.
type QueryReceipt struct {
	Genesis *Genesis
	Epochs  []EpochChange // of epochs 0, 1, …, up to the one before that of the signers

	SQL string // without the prefix SET STATEMENT … FOR
	// Settings are those of the prefix by name, such as "dialect" and "timezone". One that is
	// absent has its default.
	Settings map[string]string
	Args     []Arg
	At       Index // the entry that the statement was asked at

	Columns []Column
	Rows    [][]Value

	// Index is the newest entry that the statement saw. It is At, unless an AS OF TIMESTAMP in the
	// statement needs later entries. Its chain hash follows from Prev and Header.
	Index  Index
	Prev   Hash
	Header EntryHeader

	Readings  []Reading     // the signatures
	Witnessed *WitnessProof // of entry Index; nil if the receipt has none

	// Warnings are those of the statement when the receipt was made. They are not in its text.
	Warnings []string
}

// Head returns the position and the time that the receipt states.
func (r *QueryReceipt) Head() Head {
	return Head{Pos{r.Index, r.Header.Chain(r.Prev, r.Index)}, r.Header.Time}
}

// queryReceiptJSON is the text of a query receipt. FormatQueryReceipt has the order of its fields.
type queryReceiptJSON struct {
	Format    string               `json:"format"`
	Query     queryReceiptQuery    `json:"query"`
	Columns   []queryReceiptColumn `json:"columns"`
	Position  queryReceiptPosition `json:"position"`
	Readings  []receiptAnswer      `json:"readings"`
	Epochs    []receiptEpoch       `json:"epochs"`
	Genesis   string               `json:"genesis"`
	Witnessed *receiptWitnessed    `json:"witnessed"`
}

type queryReceiptQuery struct {
	SQL      string            `json:"sql"`
	Settings map[string]string `json:"settings"`
	Args     []typedValue      `json:"args"`
	At       Index             `json:"at"`
}

type queryReceiptColumn struct {
	Name string `json:"name"`
	Type string `json:"type"`
}

type queryReceiptPosition struct {
	Index        Index  `json:"index"`
	Hash         string `json:"hash"`
	Term         string `json:"term"`
	Time         string `json:"time"`
	PreviousHash string `json:"previous_hash"`
	Header       string `json:"header"`
}

// FormatQueryReceipt returns the text of a query receipt: JSON with one row on each line, in which
// control and invisible characters are escaped. It does not check what the receipt says.
func FormatQueryReceipt(r *QueryReceipt) ([]byte, error) {
	text, err := r.format()
	if err == nil && len(text) > ReceiptBytesMax {
		return nil, &QueryError{
			Message: fmt.Sprintf("the receipt would have %d bytes, at most %d", len(text),
				ReceiptBytesMax),
			Hint: "select fewer rows or columns", Offset: -1, Code: "54000",
		}
	}
	return text, err
}

func (r *QueryReceipt) format() ([]byte, error) {
	if err := r.checkForm(); err != nil {
		return nil, receiptError("%w", err)
	}
	epochs, err := describeEpochs(r.Epochs)
	if err != nil {
		return nil, err
	}
	var w objectWriter
	w.field("format", queryReceiptFormat)
	w.field("cluster", r.Genesis.ID().String())
	w.field("query", r.describeQuery())
	w.list("columns", len(r.Columns), func(i int) any {
		return queryReceiptColumn{r.Columns[i].Name, r.Columns[i].Kind.String()}
	})
	w.list("rows", len(r.Rows), func(i int) any { return describeRow(r.Columns, r.Rows[i]) })
	w.field("position", queryReceiptPosition{
		Index: r.Index, Hash: r.Head().Hash.String(), Term: r.Header.Term.String(),
		Time: r.Header.Time.String(), PreviousHash: r.Prev.String(),
		Header: hex.EncodeToString(AppendEntryHeader(nil, r.Header)),
	})
	w.list("readings", len(r.Readings), func(i int) any {
		by := &r.Readings[i]
		return receiptAnswer{by.Node.String(), hex.EncodeToString(AppendReading(nil, by))}
	})
	w.field("epochs", epochs)
	w.field("genesis", hex.EncodeToString(AppendGenesis(nil, r.Genesis)))
	if p := r.Witnessed; p != nil {
		w.field("witnessed", receiptWitnessed{p.Checkpoint, hashTexts(p.Path)})
	}
	return w.end(), nil
}

// checkForm refuses what has no text, or one that would be read as something else.
func (r *QueryReceipt) checkForm() error {
	if r.Genesis == nil {
		return fmt.Errorf("%w: the genesis is missing", ErrMalformed)
	}
	if len(r.Columns) == 0 || len(r.Rows) > QueryReceiptCellsMax/len(r.Columns) {
		return fmt.Errorf("%w: %d rows of %d columns, want a column and at most %d cells",
			ErrMalformed, len(r.Rows), len(r.Columns), QueryReceiptCellsMax)
	}
	valid := utf8.ValidString(r.SQL)
	for name, value := range r.Settings { // order: all are checked
		valid = valid && utf8.ValidString(name) && utf8.ValidString(value)
	}
	for _, c := range r.Columns {
		valid = valid && utf8.ValidString(c.Name)
	}
	if !valid {
		return fmt.Errorf("%w: the statement, a setting or a name is not UTF-8", ErrMalformed)
	}
	return nil
}

func (r *QueryReceipt) describeQuery() queryReceiptQuery {
	q := queryReceiptQuery{
		SQL: r.SQL, Settings: r.Settings, Args: make([]typedValue, len(r.Args)), At: r.At,
	}
	if q.Settings == nil {
		q.Settings = map[string]string{}
	}
	for i, a := range r.Args {
		q.Args[i] = describeValue(a.Value)
		q.Args[i].Name = a.Name
	}
	return q
}

// objectWriter writes the fields of a JSON object in order.
type objectWriter struct{ b bytes.Buffer }

func (w *objectWriter) name(name string) {
	if w.b.Len() == 0 {
		w.b.WriteString("{\n")
	} else {
		w.b.WriteString(",\n")
	}
	w.b.WriteString(`  "` + name + `": `)
}

func (w *objectWriter) value(v any, prefix, indent string) {
	encoder := json.NewEncoder(&w.b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent(prefix, indent)
	if err := encoder.Encode(v); err != nil {
		panic(err) // v consists of strings and integers
	}
	w.b.Truncate(w.b.Len() - 1) // the newline
}

func (w *objectWriter) field(name string, v any) {
	w.name(name)
	w.value(v, "  ", "  ")
}

// list writes an array with one item on each line.
func (w *objectWriter) list(name string, n int, item func(int) any) {
	w.name(name)
	w.b.WriteByte('[')
	for i := range n {
		if i > 0 {
			w.b.WriteByte(',')
		}
		w.b.WriteString("\n    ")
		w.value(item(i), "", "")
	}
	if n > 0 {
		w.b.WriteString("\n  ")
	}
	w.b.WriteByte(']')
}

// end returns the text, with escapes for the hidden characters that encoding/json leaves in
// strings.
func (w *objectWriter) end() []byte {
	text := make([]byte, 0, w.b.Len()+3)
	for _, c := range w.b.String() {
		if c == '\n' || !hidden(c) {
			text = utf8.AppendRune(text, c)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, c) {
			text = fmt.Appendf(text, `\u%04x`, unit)
		}
	}
	return append(text, "\n}\n"...)
}

// IsQueryReceipt reports whether a text is for ParseQueryReceipt and not for ParseReceipt. It looks
// only at the field format.
func IsQueryReceipt(text []byte) bool {
	var w struct {
		Format string `json:"format"`
	}
	text, err := toUTF8(text)
	return err == nil && json.Unmarshal(text, &w) == nil &&
		strings.HasPrefix(w.Format, queryReceiptFamily)
}

// ParseQueryReceipt reads what FormatQueryReceipt wrote, in any spelling that ParseReceipt allows.
// It checks the form; package verify checks what the receipt says.
func ParseQueryReceipt(text []byte) (*QueryReceipt, error) {
	if len(text) > ReceiptBytesMax {
		return nil, receiptError("%d bytes, at most %d", len(text), ReceiptBytesMax)
	}
	got, err := queryReceiptSyntax.values(text)
	var r *QueryReceipt
	if err == nil {
		r, err = readQueryReceipt(got)
	}
	if err != nil {
		return nil, receiptError("%w: %w", ErrMalformed, err)
	}
	canonical, err := r.format()
	if err == nil {
		err = queryReceiptSyntax.same(text, got, canonical)
	}
	if err != nil {
		return nil, err
	}
	return r, nil
}

// readQueryReceipt takes from parsed JSON the fields that the others follow from.
func readQueryReceipt(values any) (*QueryReceipt, error) {
	object, _ := values.(map[string]any)
	if format, _ := object["format"].(string); format != queryReceiptFormat {
		return nil, fmt.Errorf("format %.40q, this program knows %q", format, queryReceiptFormat)
	}
	var w queryReceiptJSON
	rows := object["rows"]
	object["rows"] = nil // they are large, and are read in place
	err := setFields(&w, object)
	if object["rows"] = rows; err != nil {
		return nil, err
	}
	if len(w.Epochs) > ReceiptEpochsMax || len(w.Readings) > VotersMax {
		return nil, fmt.Errorf("%d epochs and %d readings; at most %d and %d", len(w.Epochs),
			len(w.Readings), ReceiptEpochsMax, VotersMax)
	}
	var f hexFields
	r := &QueryReceipt{
		Genesis: field(&f, "genesis", w.Genesis, (*Decoder).Genesis),
		Epochs:  readEpochs(&f, w.Epochs),
		SQL:     w.Query.SQL, Settings: w.Query.Settings, At: w.Query.At, Index: w.Position.Index,
		Prev:   field(&f, "previous_hash", w.Position.PreviousHash, (*Decoder).Hash),
		Header: field(&f, "header", w.Position.Header, (*Decoder).EntryHeader),
	}
	for _, by := range w.Readings {
		r.Readings = append(r.Readings, field(&f, "reading", by.Bytes, (*Decoder).Reading))
	}
	if w.Witnessed != nil {
		r.Witnessed = w.Witnessed.read(&f)
	}
	for i, a := range w.Query.Args {
		v, err := a.read()
		if err != nil {
			return nil, fmt.Errorf("argument %d: %w", i+1, err)
		}
		r.Args = append(r.Args, Arg{a.Name, v})
	}
	for i, c := range w.Columns {
		kind, err := ParseValueKind(c.Type)
		if err != nil {
			return nil, fmt.Errorf("column %d: %w", i+1, err)
		}
		r.Columns = append(r.Columns, Column{c.Name, kind})
	}
	if f.err != nil {
		return nil, f.err
	}
	r.Rows, err = readRows(r.Columns, rows)
	return r, err
}
