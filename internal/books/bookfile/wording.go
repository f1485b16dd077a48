package bookfile

import (
	"cmp"
	"slices"
	"strings"
)

// The description of an entry is the text from which, among other things, its reference is derived.
// If it changed, a second import would post the entry again. So only columns with a role give the
// description. Any other text that is found does not affect the reference. Like the notes, it
// follows the description in the memo, or in a journal goes into the entry's comments.

// wording says which columns give the description and the notes of an entry.
type wording struct {
	texts []textColumn
	kind  int // the type column
}

// textColumn is the index of a column that is part of a wording, with its role.
type textColumn struct {
	at   int
	role role
}

// wordingOf returns the wording that results if column i has the meaning roles[i]. A meaning is a
// role with a rank, and the lower rank is preferred. The text columns are ordered by role, rank and
// name, so that a memo does not depend on the order of the columns.
func (f *File) wordingOf(roles []meaning) wording {
	w := wording{kind: noColumn}
	for i, m := range roles {
		if m.role >= rolePayee || m.role == roleReference && f.Shape == Statement {
			w.texts = append(w.texts, textColumn{i, m.role})
		} else if m.role == roleType && (w.kind == noColumn || m.rank < roles[w.kind].rank) {
			w.kind = i
		}
	}
	slices.SortStableFunc(w.texts, func(a, b textColumn) int {
		return cmp.Or(cmp.Compare(a.place(), b.place()),
			cmp.Compare(roles[a.at].rank, roles[b.at].rank),
			cmp.Compare(fold(f.columns[a.at].name), fold(f.columns[b.at].name)))
	})
	return w
}

// place returns the key by which text columns are sorted: the payee, the memo, the notes, and last
// a statement's reference.
func (t textColumn) place() role {
	if t.role == roleReference {
		// roles is the number of roles, so it sorts after each of them.
		return roles
	}
	return t.role
}

func (f *File) meanings() (all []meaning) {
	for _, c := range f.columns {
		all = append(all, c.meaning)
	}
	return all
}

// listTexts sets f.wording and f.texts from the roles of the columns.
func (f *File) listTexts() {
	f.wording = f.wordingOf(f.meanings())
	for _, t := range f.wording.texts {
		f.texts = append(f.texts, t.at)
	}
}

// describe joins the texts of a row into its description and its notes. kind is the cell of the
// type column; if the row has no other description, that cell is the description and kind is empty.
func (w *wording) describe(r *row, shape Shape) (description, notes, kind string) {
	described := false
	for _, t := range w.texts {
		switch text := r.text(t.at); {
		case text == "" || text == description:
		// A journal's description ends with its first memo. Its further texts and its notes are
		// left for the entry's comments.
		case shape == Journal && (described || t.role == roleNote):
		case t.role == roleNote:
			notes = joined(notes, text)
		default:
			description, described = joined(description, text), t.role == roleMemo
		}
	}
	if description == "" {
		return r.text(w.kind), notes, ""
	}
	return description, notes, r.text(w.kind)
}

// adoptTexts sets f.foundTexts to the ignored columns that describe the rows, so that their texts
// are not lost. These are numbered text columns, such as "Text 1" and "Text 2". A file without a
// memo column also gets the columns that are named like a text. A statement without any text gets,
// as a last resort, the columns whose cells are prose.
func (f *File) adoptTexts() {
	// If --columns lists the columns in order, the user has chosen every role.
	if f.options.positional() {
		return
	}
	described := slices.ContainsFunc(f.wording.texts, func(t textColumn) bool {
		c := &f.columns[t.at]
		return t.role == roleMemo && (c.profile.filled > 0 || c.given)
	})
	// series counts the columns whose names differ only in a final number.
	series := map[string]int{}
	for _, c := range f.columns {
		series[strings.TrimRight(fold(c.name), "0123456789")]++
	}
	var named, prose []int
	for i, c := range f.columns {
		if !f.isUndecided(i) || c.named.role != roleNone || identifierStems.in(c.name) ||
			c.tagging != noTags {
			continue
		}
		stem := strings.TrimRight(fold(c.name), "0123456789")
		numbered := stem != fold(c.name) && series[stem] > 1
		switch {
		case numbered && (textStems.in(stem) || meanings()[stem].role >= roleMemo):
			named = append(named, i)
		// The remaining cases need a file without a memo, and a column with some prose.
		case described || c.profile.prose == 0:
		case textStems.in(c.name):
			named = append(named, i)
		case c.profile.holdsText():
			prose = append(prose, i)
		}
	}
	f.foundTexts = named
	hasText := func(i int) bool { return f.columns[i].profile.filled > 0 || f.columns[i].given }
	if len(named) == 0 && !slices.ContainsFunc(f.texts, hasText) && f.Shape == Statement {
		f.foundTexts = prose
	}
}

// findContinuations finds the rows without a date and an amount that continue the text of the row
// above them, and records them in f.continued. It warns of a text within the table that continues
// no row.
func (f *File) findContinuations() error {
	f.continued = map[int]int{}
	last := int(slices.Max(f.order))
	var r, above row
	// owner is the row that a text would continue, or -1 if there is none.
	for i, owner := int(slices.Min(f.order)), noColumn; i < len(f.kinds); i++ {
		if f.kinds[i] != textRow {
			owner = i
			continue
		}
		if err := cmp.Or(f.rows.read(i-1, &above), f.rows.read(i, &r)); err != nil {
			return err
		}
		// Below the last row, a text is a footer, unless it adjoins, and earlier rows are continued
		// or a total follows.
		isFooter := i > last &&
			(!r.adjoins(&above) || len(f.continued) == 0 && !slices.Contains(f.kinds[i:], totalRow))
		switch {
		// A row with a date, with an amount or without a text continues nothing, and nor do the
		// text rows after it.
		case r.raw(f.at[roleDate]) != "" || f.textOf(&r) == "" || isFooter,
			slices.ContainsFunc(f.money, func(i int) bool { return !isBlank(r.raw(i)) }):
			owner = noColumn
		case owner != noColumn:
			f.continued[owner]++
		}
		if owner == noColumn && i < last && len(f.Notes) < notesMax && f.isStrayText(&r) {
			f.note("line %d is not posted: it has a text, but no date and no amount", r.line)
		}
	}
	return nil
}

// isStrayText reports whether r, a row within the table that is not posted, has a text that may be
// lost: it has prose and no date, and is not a header, a balance, a total, a count or a page
// number. In a journal only the text columns count, because a journal can have a heading for each
// account.
func (f *File) isStrayText(r *row) bool {
	return (f.Shape != Journal || f.textOf(r) != "") && !slices.Equal(r.cells, f.header) &&
		!isWrittenDate(r.raw(f.at[roleDate])) && labelKind(r.cells) == dataRow &&
		slices.ContainsFunc(r.cells, isProse) && !pageStems.in(strings.Join(r.cells, " "))
}

// textOf joins all texts of a row.
func (f *File) textOf(r *row) (text string) {
	for _, i := range slices.Concat(f.texts, f.foundTexts) {
		text = joined(text, r.text(i))
	}
	return text
}

// findText returns the texts of a row that are not part of its description: the cells of
// foundTexts, and the rows that continue it.
func (b *builder) findText(r *row) (text string, err error) {
	// Release 0.3.0 did not add these texts; see releasedForm.
	if b.released {
		return "", nil
	}
	for _, i := range b.foundTexts {
		if cell := r.text(i); cell != text && cell != b.description {
			text = joined(text, cell)
		}
	}
	for n := range b.continued[r.index] {
		var below row
		if err := b.rows.read(r.index+1+n, &below); err != nil {
			return "", err
		}
		if text = joined(text, b.textOf(&below)); len(text) > rowBytesMax {
			return "", b.fault(&below, noColumn, "the text of a row has at most %d MiB",
				rowBytesMax>>20)
		}
	}
	b.revised = b.revised || text != ""
	return text, nil
}

// wordingsMax bounds the length of File.otherWordings, because each wording costs a look-up for
// every row that the ledger lacks.
const wordingsMax = 24

// listOtherWordings sets f.otherWordings to the wordings that an earlier import of the file may
// have used with another --columns. The importer looks for the rows under these too, so that it
// does not post them again. They are the wording without the flag, with the found texts as memos,
// with every text as a memo, and with a different role for one column.
func (f *File) listOtherWordings() error {
	current := f.meanings()
	// byName has the roles that the text columns would have without --columns. optional lists the
	// columns that an earlier flag may have included or left out, and everyText makes each of them
	// a memo. The rank -1 is the rank of a role from --columns.
	byName, everyText := slices.Clone(current), slices.Clone(current)
	var optional []int
	for i, c := range f.columns {
		isText := c.role >= rolePayee || c.role == roleType
		if c.given && (isText || c.named.role >= rolePayee || c.named.role == roleType ||
			c.named.role == roleReference && c.role == roleNone) {
			byName[i] = c.named
		}
		if c.given && isText || c.role == roleNone && c.profile.prose > 0 {
			optional, everyText[i] = append(optional, i), meaning{roleMemo, -1}
		}
	}
	add := func(roles []meaning) {
		w := f.wordingOf(roles)
		same := func(o wording) bool { return o.kind == w.kind && slices.Equal(o.texts, w.texts) }
		if !f.Exported && len(f.otherWordings) < wordingsMax && !same(f.wording) &&
			!slices.ContainsFunc(f.otherWordings, same) {
			f.otherWordings = append(f.otherWordings, w)
		}
	}
	found := slices.Clone(byName)
	for _, i := range f.foundTexts {
		found[i] = meaning{roleMemo, -1}
	}
	add(byName)
	add(found)
	add(everyText)
	for _, to := range []role{roleMemo, roleNone, rolePayee} {
		for _, i := range optional {
			for _, base := range [][]meaning{current, byName} {
				changed := slices.Clone(base)
				changed[i] = meaning{to, -1}
				add(changed)
			}
		}
	}
	return nil
}

// OtherWordings returns the series of references that an entry would have if other columns gave its
// description.
func (f *File) OtherWordings(e *Entry) (all []Series, err error) {
	f, e = f.local(e)
	// If the file ends with a blank after a closing quotation mark, earlier releases took that mark
	// for a part of the last cell. quoted says that e is the last row of a file that may be such.
	quoted := f.trimmed && e.DateCell.row == f.rows.count()-1
	if !e.Derived || len(f.otherWordings) == 0 && !quoted {
		return nil, nil
	}
	var r row
	if err := f.rows.read(e.DateCell.row, &r); err != nil {
		return nil, err
	}
	var h hasher
	seen := []string{e.Description()}
	add := func(w wording) {
		if description, _, _ := w.describe(&r, f.Shape); !slices.Contains(seen, description) {
			seen = append(seen, description)
			all = append(all, h.series(&builder{
				File: f, entry: *e, id: e.ID, description: description,
			}))
		}
	}
	for _, w := range f.otherWordings {
		add(w)
	}
	if quoted { // the last cell may have been empty, and is then not among the cells
		r.cells = append(r.cells, make([]string, max(0, len(f.columns)-len(r.cells)))...)
		r.cells[len(r.cells)-1] += `"`
		add(f.wording)
	}
	return all, nil
}

// releasedForm builds the current entry again as release 0.3.0 (eb8a9c4) does. It returns nil if no
// later improvement has changed the entry, which b.revised records.
func (b *builder) releasedForm() (form *Entry, err error) {
	if !b.revised {
		return nil, nil
	}
	other := &builder{File: b.File, released: true, visit: func(other *builder) error {
		form = new(other.entry.Clone())
		return nil
	}}
	err = other.run(b.indexes, nil)
	return form, err
}
