package sql

import (
	"math"
	"strconv"

	"juno/internal/sql/emit"
	"juno/internal/sql/types"
)

// rowsTable returns the table-valued function of all set-returning sites of one width. Its columns
// are declared as blobs, which SQLite never converts.
func rowsTable(of *emit.Site) *tableInfo {
	t := &tableInfo{name: of.Name, open: openRows}
	for i := range of.Width {
		t.columns = append(t.columns, columnInfo{name: "c" + strconv.Itoa(i+1), kind: kindBlob})
	}
	t.columns = append(t.columns,
		columnInfo{name: "arg1", kind: kindInteger, hidden: true, push: pushArg},
		columnInfo{name: "arg2", kind: kindBlob, hidden: true, push: pushArg})
	return t
}

var kindBlob = kind{class: classBlob}

// siteRows reads the rows of a set-returning site.
type siteRows struct {
	run      *run
	site     *site
	iterator types.Iterator
	row      []types.Value
	kept     holding
}

func openRows(r *run, s *scan) (reader, error) {
	rows := &siteRows{run: r, site: &r.sites[s.arguments[0].value]}
	packed := s.arguments[1].text
	err := r.hold(&rows.kept, len(packed))
	if err == nil {
		r.keeper = &rows.kept
		args := []types.Value{types.Bytes(packed)}
		rows.iterator, err = rows.site.Func.Rows(&rows.site.call, args)
		r.keeper = nil
		r.giveBack()
	}
	if err != nil {
		rows.close()
		return nil, named(rows.site.Func.Name, err)
	}
	return rows, nil
}

func (s *siteRows) next() (_ bool, err error) {
	s.run.keeper = &s.kept
	s.row, err = s.iterator()
	s.run.keeper = nil
	s.run.giveBack()
	if err != nil {
		return false, named(s.site.Func.Name, err)
	}
	for i := range s.row { // because column cannot fail
		if math.IsNaN(s.row[i].Float) {
			return false, errNaN
		} else if len(s.row[i].Text) > valueBytesMax {
			return false, errValueTooLong
		}
	}
	return s.row != nil, nil
}

func (s *siteRows) column(i int, out *result) {
	if i >= len(s.row) || out.typed(&s.row[i]) != nil {
		out.null()
	}
}

func (s *siteRows) close() { s.run.letGo(&s.kept) }
