package bookfile

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"
)

// Several files form one import so that they are checked, applied and undone together. Each file is
// read as if it were alone, and becomes a part of one File that lists the entries of all. Only the
// files of one chained bank format are read together, as a single part.

// part is one of several files that are read as one.
type part struct {
	*File
	base     int            // what is added to its row indexes in a Cell of the whole
	from, to Date           // the days of its earliest and latest entry; 0 if it has none
	repeated []bool         // for each entry, whether an earlier part has it too
	spans    map[*span]bool // the accounts and currencies that it has entries of
}

const hintApart = "import the files one after the other"

// unite returns a File whose parts are files. A single file is returned as it is.
func unite(files []*File, options Options) (*File, error) {
	parts, err := orderParts(files)
	if err != nil {
		return nil, err
	}
	// --balance is the balance at the end, so it applies to the part with the latest entry.
	newest := slices.MaxFunc(parts, func(p, q *part) int { return cmp.Compare(p.to, q.to) })
	if options.balance != nil || options.balanceOn != 0 {
		newest.options.balance, newest.options.balanceOn = options.balance, options.balanceOn
		if err := newest.adoptBalance(); err != nil {
			return nil, inFile(newest.name, err)
		}
	}
	if len(parts) == 1 {
		return newest.File, nil
	}
	// The whole begins as a copy of its newest part, from which it has its shape and columns. Most
	// of the fields that adoptPart and the union collect from all parts are cleared. The union
	// finds the entries that several parts share, and joins their balances.
	f := new(*newest.File)
	f.parts, f.rows, f.order, f.chains, f.owed = parts, spool{}, nil, nil, false
	f.Skipped, f.Notes, f.Ambiguity, f.LiabilityAmbiguity = 0, nil, nil, nil
	f.UnmarkedOut, f.UnmarkedAmbiguity = false, nil
	f.SkippedIDs, f.Statements, f.Prices = nil, nil, nil
	u := newUnion(f)
	for i, p := range parts {
		for _, earlier := range parts[:i] {
			if err := p.fits(earlier); err != nil {
				return nil, err
			}
		}
		f.adoptPart(p)
		if err := u.add(p); err != nil {
			return nil, err
		}
	}
	u.finish()
	return f, nil
}

// orderParts returns the files as parts, sorted by the days that they cover.
func orderParts(files []*File) (parts []*part, err error) {
	for _, f := range files {
		p := &part{File: f, spans: map[*span]bool{}}
		if err := f.Each(func(e *Entry) error {
			p.from, p.to = min(cmp.Or(p.from, e.Date), e.Date), max(p.to, e.Date)
			return nil
		}); err != nil {
			return nil, err
		}
		parts = append(parts, p)
	}
	slices.SortStableFunc(parts, func(p, q *part) int {
		return cmp.Or(cmp.Compare(p.from, q.from), cmp.Compare(p.to, q.to))
	})
	for i, p := range parts[1:] {
		p.base = parts[i].base + parts[i].rows.count()
	}
	return parts, nil
}

// fits returns an error if p cannot be in one import with an earlier part.
func (p *part) fits(earlier *part) error {
	cause := ""
	switch alike := p.hasLayoutOf(earlier); {
	// A file without entries fits any other.
	case p.to == 0 || earlier.to == 0:
	case p.Shape != earlier.Shape || p.Transfers != earlier.Transfers ||
		p.Exported != earlier.Exported || p.HasPaymentIDs() != earlier.HasPaymentIDs():
		cause = "are different kinds of file: " + hintApart
	case alike && p.source == nil && p.options.bankAccount == "" && earlier.BankAccount != "" &&
		cmp.Or(p.BankAccount, earlier.BankAccount) != earlier.BankAccount:
		cause = fmt.Sprintf("are of the accounts %.60q and %.60q: %s", earlier.BankAccount,
			p.BankAccount, hintApart)
	case alike && p.source != nil && p.BankAccount != earlier.BankAccount:
		cause = fmt.Sprintf("are of the accounts %.60q and %.60q: choose one with --bank-account",
			earlier.BankAccount, p.BankAccount)
	case !alike && p.Shape == Statement && p.from <= earlier.to:
		// Only matching with the books can tell which of their rows are the same payments.
		cause = fmt.Sprintf("both cover %s, in different formats: %s", p.from, hintApart)
	case !alike && p.Shape == Statement && dateName(p.roles) != dateName(earlier.roles) &&
		len(p.dateColumns())+len(earlier.dateColumns()) > 2 &&
		p.from <= dateOf(earlier.to.Time().AddDate(0, 0, 5)):
		// A payment of the last few days can be in both files, under different dates.
		cause = "may date one payment differently: " + hintApart
	}
	if cause == "" {
		return nil
	}
	return fmt.Errorf("%s and %s %s", earlier.name, p.name, cause)
}

// hasLayoutOf reports whether two parts are sources of the same format, or tables with the same
// header.
func (p *part) hasLayoutOf(q *part) bool {
	if p.source != nil && q.source != nil {
		return p.source.format.Name == q.source.format.Name
	}
	return p.source == q.source && slices.Equal(p.header, q.header)
}

// adoptPart adds a part's notes, warnings, statements and prices to the whole.
func (f *File) adoptPart(p *part) {
	for _, text := range p.Notes {
		f.note("%s: %s", p.name, text)
	}
	f.PostingsTable = f.PostingsTable || p.PostingsTable
	f.options.payments = cmp.Or(f.options.payments, p.options.payments)
	f.recordAmbiguity(inFile(p.name, p.Ambiguity))
	f.UnitAmbiguity = cmp.Or(f.UnitAmbiguity, p.UnitAmbiguity)
	f.LiabilityAmbiguity = cmp.Or(f.LiabilityAmbiguity, inFile(p.name, p.LiabilityAmbiguity))
	f.UnmarkedOut = f.UnmarkedOut || p.UnmarkedOut
	f.UnmarkedAmbiguity = cmp.Or(f.UnmarkedAmbiguity, inFile(p.name, p.UnmarkedAmbiguity))
	f.Skipped, f.SkippedIDs = f.Skipped+p.Skipped, append(f.SkippedIDs, p.SkippedIDs...)
	f.Statements, f.Prices = append(f.Statements, p.Statements...), append(f.Prices, p.Prices...)
	f.HasAssignments = f.HasAssignments || p.HasAssignments
	f.ComputesCosts = f.ComputesCosts || p.ComputesCosts
	maps.Copy(f.accountKinds, p.accountKinds)
}

// eachOfParts is Each for a file with parts. It skips the entries that an earlier part has too, and
// adds each part's base to the rows of the cells.
func (f *File) eachOfParts(visit func(*Entry) error) error {
	for _, p := range f.parts {
		n := -1
		if err := p.Each(func(e *Entry) error {
			n++
			if p.repeated[n] {
				return nil
			}
			e.shiftCells(p.base)
			return visit(e)
		}); err != nil {
			return err
		}
	}
	return nil
}

// partOf returns the file that has the row of a Cell, and the row's place in that file.
func (f *File) partOf(row int) (*File, int) {
	if f.parts == nil {
		return f, row
	}
	p := f.parts[sort.Search(len(f.parts), func(i int) bool { return f.parts[i].base > row })-1]
	return p.File, row - p.base
}

// InOneFile reports whether two cells come from the same one of several files.
func (f *File) InOneFile(a, b Cell) bool {
	p, _ := f.partOf(a.row)
	q, _ := f.partOf(b.row)
	return p == q
}

// local returns the part that has an entry, and a copy of the entry whose DateCell is relative to
// that part. For a file without parts it returns f and e.
func (f *File) local(e *Entry) (*File, *Entry) {
	if f.parts == nil {
		return f, e
	}
	own := *e
	f, own.DateCell.row = f.partOf(e.DateCell.row)
	return f, &own
}

// interpretParts is Interpretation for a file with parts. It lists consecutive parts that are read
// alike together.
func (f *File) interpretParts() (all [][2]string) {
	for rest := f.parts; len(rest) > 0; {
		facts := rest[0].Interpretation()
		var names []string
		for len(rest) > 0 && slices.Equal(rest[0].Interpretation(), facts) {
			names, rest = append(names, rest[0].name), rest[1:]
		}
		all = append(append(all, [2]string{"files", strings.Join(names, ", ")}), facts...)
	}
	return all
}
