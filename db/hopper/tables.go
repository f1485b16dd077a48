package hopper

import (
	"fmt"
	"slices"
	"strings"

	"juno"
)

// Table describes a table of a module, for showing it in SQL.
type Table struct {
	Name    string
	Record  string // the name of the type of its rows
	Columns []Column
}

// Column describes a field of the rows of a Table.
type Column struct {
	Name string
	Type string         // as the module declares it
	Kind juno.ValueKind // the kind of the values that CellOf returns for it
}

// Tables returns the tables that a module declares, sorted by name. It parses the source without
// compiling it, so that the rows stay readable even if the module cannot run because a module that
// it uses has changed.
func (m *Module) Tables() ([]Table, error) {
	forms, err := Read(sourceName(m.Name, m.Version), m.Source)
	if err != nil {
		return nil, err
	}
	if len(forms) != 1 {
		return nil, fmt.Errorf("%w: the text of module %s has %d forms, want 1", juno.ErrMalformed,
			m.Name, len(forms))
	}
	records := make(map[string]*Form)
	var all []Table
	for _, d := range forms[0].List {
		switch head := d.head(); {
		case len(d.List) < 2:
		case head == "defrecord", head == "defresource":
			records[d.List[1].Name] = d
		case head == "deftable" && len(d.List) == 3:
			record := strings.TrimPrefix(d.List[2].Name, m.Name+".")
			all = append(all, Table{Name: d.List[1].Name, Record: record})
		}
	}
	for i := range all {
		record := records[all[i].Record]
		if record == nil {
			return nil, fmt.Errorf("%w: module %s has a table %s of %q, which is no record of it",
				juno.ErrMalformed, m.Name, all[i].Name, all[i].Record)
		}
		for _, f := range record.List[2:] {
			if len(f.List) == 2 {
				all[i].Columns = append(all[i].Columns,
					Column{f.head(), f.List[1].String(), cellsOf(f.List[1])})
			}
		}
	}
	slices.SortFunc(all, func(a, b Table) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// cellsOf returns the kind of SQL value that CellOf returns for values of the declared type.
func cellsOf(declared *Form) juno.ValueKind {
	if declared.head() == "Option" && len(declared.List) == 2 {
		return cellsOf(declared.List[1])
	}
	switch declared.Name {
	case "Bool":
		return juno.Boolean
	case "Nat", "Int", "Rat":
		return juno.Exact
	case "Time":
		return juno.Instant
	}
	return juno.Text
}

// CellOf returns a value as SQL shows it: numbers exactly, truth values, times to the millisecond,
// texts without quotes, none as NULL, and everything else as a program writes it.
func CellOf(v Value) juno.Value {
	switch v := v.(type) {
	case nil:
		return juno.Value{}
	case Bool:
		return juno.BooleanValue(bool(v))
	case Int:
		return exactCell(ratOfInt(v))
	case Rat:
		return exactCell(v)
	case Text:
		return juno.TextValue(string(v))
	case Time:
		return juno.Value{Kind: juno.Instant, Integer: floorMillis(v)}
	case Option:
		return CellOf(v.Some)
	}
	return juno.TextValue(Format(v))
}

// exactCell formats a number like a juno.Amount, or as a decimal or ratio if it is too large for
// one.
func exactCell(r Rat) juno.Value {
	if a, err := r.Amount(); err == nil {
		return juno.Value{Kind: juno.Exact, Text: a.String()}
	}
	return juno.Value{Kind: juno.Exact, Text: r.decimal()}
}

func floorMillis(t Time) int64 {
	millis := int64(t) / 1000
	if t < 0 && t%1000 != 0 {
		millis--
	}
	return millis
}

// Functions returns the public functions of a module, as its text declares them, each with the
// comment above it.
func (m *Module) Functions() []Function { return FunctionsOf(m.Source) }

// FunctionsOf returns the public functions of all modules in a text.
func FunctionsOf(text string) (all []Function) {
	forms, err := ReadScript("", text)
	if err != nil {
		return nil
	}
	for _, f := range forms {
		if f.head() != "module" || len(f.List) < 2 {
			continue
		}
		for _, d := range f.List[2:] {
			if d.head() != "defpub" || len(d.List) < 4 {
				continue
			}
			name := f.List[1].Name + "." + d.List[1].Name
			signature := "(" + name
			for _, p := range d.List[2].List {
				signature += " " + p.String()
			}
			all = append(all, Function{
				Name: name, Signature: signature + ") " + d.List[3].String(),
				Doc: commentBefore(text[:d.From]),
			})
		}
	}
	return all
}

// commentBefore returns the comment that directly precedes the last line of text, joined into one
// line.
func commentBefore(text string) string {
	lines := strings.Split(text, "\n")
	first := len(lines) - 1 // the last line of text
	for first > 0 && strings.HasPrefix(strings.TrimSpace(lines[first-1]), ";") {
		first--
	}
	var words []string
	for _, line := range lines[first : len(lines)-1] {
		words = append(words, strings.TrimSpace(strings.TrimLeft(strings.TrimSpace(line), ";")))
	}
	return strings.Join(words, " ")
}
