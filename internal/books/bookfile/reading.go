package bookfile

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// One statement often does not show how it must be read: a card's month with one charge and one
// repayment fits either sign. So an import stores the reading of its file, and the account's later
// files of the same layout are read in that way.

// Reading says how the statements of one account in one layout are read.
type Reading struct {
	// Layout is a hash of the account, and of a bank's format or a table's separator and header.
	Layout string `json:"layout"`
	// Options are lines of a rules file, such as "date-order dmy". They have what the user has
	// given, and what the files have shown.
	Options []string `json:"options,omitempty"`
	// Roles has the roles of the columns by their names, or by their numbers if they have none.
	// They are not applied, because a role that the user gives has other effects than one from a
	// name. They only show whether a later --columns contradicts the reading, and whether a later
	// layout has another date column.
	Roles map[string]string `json:"roles,omitempty"`
	// Direction is the number of the column whose values have shown it to be the direction, or 0.
	Direction int `json:"direction,omitempty"`
	// DateOrder is the order of the file's dates, if another order would change one. It is only
	// compared, and never applied. Proven says that the dates or their form allow no other order.
	DateOrder string `json:"date_order,omitempty"`
	Proven    bool   `json:"proven,omitempty"`
	// NoAccount marks the reading of a file such as a journal. It has no options, because two
	// sources can have the same header.
	NoAccount bool `json:"no_account,omitempty"`
	// Import is the id of the import that has stored the reading, and Undo says how to undo the
	// imports that were read in this way.
	Import, Undo string `json:"-"`
}

// recall is the state of a file that is read by a stored reading.
type recall struct {
	Reading
	stored Options // only the options of Reading
	given  Options // only the user's options
}

// singleOptions are the options of a reading that have one value, with the value that holds if the
// reading has none. An empty value means that a later file may still decide the option.
var singleOptions = [...][2]string{
	{"encoding", ""},
	{"date-order", ""},
	{"decimal", ""},
	{"currency", ""},
	{"unit", "1"},
	{"negate", "false"},
	{"unmarked", "in"},
	{"minus", ""},
	{"positive-balance", ""},
}

// singles returns the values of singleOptions, or "" for one that is not set.
func (o *Options) singles() [len(singleOptions)]string {
	return [...]string{
		o.encodingName, o.dateOrder, o.decimal, o.currency, string(o.unit), o.negation, o.unmarked,
		o.minus, o.positiveBalance,
	}
}

// lines returns the options that belong to a reading, as the lines of a rules file.
func (o *Options) lines() (all []string) {
	add := func(name, value string) {
		if line := name + " " + value; value != "" && !slices.Contains(all, line) {
			all = append(all, line)
		}
	}
	for i, value := range o.singles() {
		add(singleOptions[i][0], value)
	}
	add("columns", listOf(o.columns))
	var directions []string
	for _, value := range slices.Sorted(maps.Keys(o.directions)) {
		way := map[side]string{debitSide: "=out", creditSide: "=in"}[o.directions[value]]
		directions = append(directions, value+way)
	}
	add("directions", strings.Join(directions, ","))
	for _, status := range slices.Sorted(maps.Keys(o.statuses)) {
		add(map[bool]string{true: "post-status", false: "skip-status"}[o.statuses[status]], status)
	}
	addPatterns := func(name string, patterns rowPatterns) {
		for _, pattern := range patterns {
			add(name, strings.TrimPrefix(pattern.String(), patternFlags))
		}
	}
	addPatterns("balance-label", o.balanceLabels)
	addPatterns("payment-label", o.paymentLabels)
	addPatterns("skip-undated", o.undatedSkips)
	if o.sumsAreMoney {
		add("balance-rows", "post")
	}
	return all
}

var plainWord = lazy.Regexp(`^[\w%+=:,./-]+$`)

// Flags spells lines of a rules file as the flags of a command line, quoted for a shell.
func Flags(lines ...string) string {
	var words []string
	for line := range strings.Lines(strings.Join(lines, "\n")) {
		name, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		switch {
		case value == "", (name == "negate" || name == "new-reading") && value == "true":
			words = append(words, "--"+name)
		case value == "true" || value == "false":
			words = append(words, "--"+name+"="+value)
		case plainWord().MatchString(value):
			words = append(words, "--"+name+" "+value)
		default:
			words = append(words, "--"+name+" '"+strings.ReplaceAll(value, "'", `'\''`)+"'")
		}
	}
	return strings.Join(words, " ")
}

// openStored reads a file by the stored reading of its layout, or else as a first file. Only
// reading shows the layout, since even the header depends on the encoding and on --columns. So each
// stored reading is tried, up to the point where the layout is known.
func openStored(ctx context.Context, o Options, fill func(*File) error) (*File, error) {
	var readings []Reading
	var err error
	if o.Readings != nil && o.account != "" {
		if readings, err = o.Readings(o.account); err != nil {
			return nil, err
		}
	}
	if len(readings) > 0 {
		o.lastReading = readings[0]
	}
	for i := 0; i < len(readings) && !o.newReading; i++ {
		r := &recall{Reading: readings[i], given: o}
		merged, ok := r.merge()
		// A bank that has changed to UTF-8 keeps its header, and the old encoding would garble its
		// texts without an error. So a stored encoding applies only to a text that is not UTF-8.
		attempts := []Options{merged}
		if o.encodingName == "" && merged.encoding != nil {
			attempts = []Options{merged, merged}
			attempts[0].encoding = nil
		}
		for n := 0; ok && n < len(attempts); n++ {
			f := newFile(ctx, attempts[n])
			f.recall = r
			file, err := f.settle(fill)
			if f.layout == r.Layout {
				f.Ambiguity = f.withInherited(f.Ambiguity)
				return file, cmp.Or(f.contradiction(), f.withInherited(err))
			}
		}
	}
	return openFirst(ctx, o, fill)
}

// openFirst reads the first file of a layout. The option balance=- often only gets one file past
// books that differ, and must not switch the comparison off for good. So it belongs to the reading
// only if the file cannot be read without it.
func openFirst(ctx context.Context, o Options, fill func(*File) error) (*File, error) {
	f, err := newFile(ctx, o).settle(fill)
	if err != nil || f.Account() == "" || !o.ignores(roleNames[roleBalance]) {
		return f, err
	}
	o.columns = withBalances(o.columns)
	if compared, err := newFile(ctx, o).settle(fill); err == nil {
		return f, compared.Close()
	}
	f.wrongBalances = true
	return f, nil
}

// withBalances returns some columns without the item balance=-.
func withBalances(columns []columnOption) []columnOption {
	return slices.DeleteFunc(slices.Clone(columns), func(c columnOption) bool {
		return c.role == roleNone && sameName(c.name, roleNames[roleBalance])
	})
}

// merge returns the user's options, completed by the stored ones. Any client that may speak for the
// account can write a record, so it reports false if a stored option is invalid.
func (r *recall) merge() (o Options, ok bool) {
	for _, line := range r.Options {
		if name, value, _ := strings.Cut(line, " "); r.stored.Set(name, value) != nil {
			return o, false
		}
	}
	o, s := r.given, &r.stored
	own := o.singles()
	for i, value := range s.singles() {
		if own[i] == "" && value != "" {
			_ = o.Set(singleOptions[i][0], value) // the value was set once already
		}
	}
	switch {
	case len(o.columns) == 0:
		o.columns = s.columns
	case !o.positional() && !s.positional():
		o.columns, _ = parseColumns(s.columnsWith(listOf(o.columns)))
	}
	o.directions, o.statuses = united(s.directions, o.directions), united(s.statuses, o.statuses)
	o.balanceLabels = slices.Concat(s.balanceLabels, o.balanceLabels)
	o.paymentLabels = slices.Concat(s.paymentLabels, o.paymentLabels)
	o.undatedSkips = slices.Concat(s.undatedSkips, o.undatedSkips)
	o.sumsAreMoney = o.sumsAreMoney || s.sumsAreMoney && o.balanceRows == ""
	return o, true
}

// united returns the elements of two maps, of which the second wins, or nil if there are none.
func united[V any](first, second map[string]V) map[string]V {
	if len(first) == 0 {
		return second
	}
	both := maps.Clone(first)
	maps.Copy(both, second)
	return both
}

// nameLayout sets f.layout from the words that distinguish it. Their digits are left out, because
// the name of a column can have a date.
func (f *File) nameLayout(words ...string) {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q %d", f.options.account, f.separator, len(words))
	for _, word := range words {
		fmt.Fprintf(h, "%q", digitRun().ReplaceAllString(fold(word), ""))
	}
	f.layout = fmt.Sprintf("%x", h.Sum(nil)[:8])
}

var errOtherLayout = errors.New("the file has another layout than the stored reading")

// checkLayout records the roles of the columns. It ends the attempt to read a file by a stored
// reading if the file has another layout, or if an option contradicts that reading.
func (f *File) checkLayout() error {
	f.roles = map[string]string{}
	for i, c := range f.columns {
		if f.source == nil && (c.role != roleNone || c.given) {
			f.roles[cmp.Or(fold(c.name), fmt.Sprint(i+1))] = roleNames[c.role]
		}
	}
	for _, c := range f.options.columns {
		if f.source != nil {
			f.roles[fold(c.name)] = roleNames[c.role]
		}
	}
	if f.recall != nil && f.layout != f.recall.Layout {
		return errOtherLayout
	}
	return f.contradiction()
}

// contradiction returns an error if one of the user's options contradicts the stored reading.
func (f *File) contradiction() error {
	r := f.recall
	if r == nil {
		return nil
	}
	flag, earlier := "", ""
	stored := r.stored.singles()
	for i, value := range r.given.singles() {
		name := singleOptions[i][0]
		if old := cmp.Or(stored[i], singleOptions[i][1], value); value != "" && value != old {
			flag, earlier = Flags(name+" "+value), Flags(name+" "+old)
		}
	}
	// Alone, either option says what the signs mean, so it contradicts the other one.
	if g := &r.given; g.unmarked != "" && g.negation == "" && r.stored.negate &&
		r.stored.unmarked != "out" {
		flag, earlier = "--unmarked "+g.unmarked, "--negate"
	} else if g.negate && !r.stored.negate && r.stored.unmarked == "out" {
		flag, earlier = "--negate", "--unmarked out"
	}
	for _, value := range slices.Sorted(maps.Keys(r.given.directions)) {
		if old := r.stored.directions[value]; old != noSide && old != r.given.directions[value] {
			flag, earlier = "--directions", fmt.Sprintf("the opposite direction for %q", value)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Roles)) {
		old, now := r.Roles[name], cmp.Or(f.roles[name], roleNames[roleNone])
		// Balances are only compared, so each file can do with or without them.
		if f.roles != nil && old != now && len(r.given.columns) > 0 &&
			!slices.Contains([]string{"balance -", "- balance"}, old+" "+now) {
			flag, earlier = "--columns", fmt.Sprintf("the role %q for the column %q", old, name)
		}
	}
	if flag == "" {
		return nil
	}
	// Either of the two options says what the signs mean, and together they would cancel.
	changed := f.initial
	if r.given.negation+r.given.unmarked != "" {
		changed.negation, changed.unmarked = r.given.negation, r.given.unmarked
	}
	return fmt.Errorf("%s contradicts import %s, which read this layout of %s with %s: leave the "+
		"option out; or, if that import was wrong, undo it with %s; or, if the bank has changed "+
		"its files, give --new-reading %s", flag, r.Import, f.options.account, earlier, r.Undo,
		Flags(changed.lines()...))
}

// Inherited returns the flags that a stored reading has added to the user's options, and the import
// that has stored them. The flags are empty if there are none.
func (f *File) Inherited() (flags, id string) {
	if f.recall == nil {
		return "", ""
	}
	given := f.recall.given.lines()
	return Flags(slices.DeleteFunc(f.initial.lines(), func(line string) bool {
		return slices.Contains(given, line)
	})...), f.recall.Import
}

// withInherited completes the fault of a file that was read with stored options, because the user
// does not see them, and they may be its cause. It returns other errors as they are.
func (f *File) withInherited(err error) error {
	flags, id := f.Inherited()
	if _, ok := errors.AsType[*Error](err); !ok || flags == "" {
		return err
	}
	return fmt.Errorf("%w (import %s has stored %s for this layout; --new-reading reads the file "+
		"without them)", err, id, flags)
}

// Readings returns the readings that an import of the file stores, one for each layout.
func (f *File) Readings() (all []Reading) {
	for _, p := range slices.Backward(f.parts) {
		for _, r := range p.Readings() {
			if !slices.ContainsFunc(all, func(o Reading) bool { return o.Layout == r.Layout }) {
				all = append(all, r)
			}
		}
	}
	o, r := f.initial, Reading{Layout: f.layout, NoAccount: f.Account() == "", Roles: f.roles}
	if d := &f.dates; d.differ != [orders]*int{} {
		r.DateOrder = orderNames[d.order]
		r.Proven = d.firstBad[dmy] != nil || d.firstBad[mdy] != nil || d.usual[d.order]
	}
	switch {
	case f.parts != nil, f.Shape != Statement && r.DateOrder == "":
		return all
	case r.NoAccount:
		return []Reading{r}
	}
	f.learn(&o)
	if f.recall != nil {
		r.Direction, r.Roles = f.recall.Direction, united(f.roles, f.recall.Roles)
	}
	if !f.wrongBalances && (f.recall == nil || !f.recall.stored.ignores(roleNames[roleBalance])) {
		o.columns = withBalances(o.columns)
	}
	if at := f.at[roleDirection]; at != noColumn && o.directions == nil {
		r.Direction = at + 1
	}
	r.Options = o.lines()
	return []Reading{r}
}

// learn adds to o what the file has shown by itself, and a later file may leave open.
func (f *File) learn(o *Options) {
	if len(f.order) == 0 {
		return
	}
	// The order is proven if each other order reads some date differently.
	if d := &f.dates; d.differ[(d.order+1)%orders] != nil && d.differ[(d.order+2)%orders] != nil {
		o.dateOrder = orderNames[d.order]
	}
	if seen := f.marksSeen(); seen[point] != seen[comma] {
		o.decimal = cmp.Or(o.decimal, map[bool]string{true: ".", false: ","}[seen[point]])
	}
	c := &f.mainColumn().numbers
	switch {
	case f.source != nil:
	case f.has(roleDebit) && f.has(roleCredit) && o.minus == "":
		debits := &f.columns[f.at[roleDebit]].numbers
		credits := &f.columns[f.at[roleCredit]].numbers
		if debits.negative > debits.positive {
			o.minus = minusOut
		} else if debits.positive > 0 && credits.positive > 0 {
			o.minus = minusReverses
		}
	case f.hasSideColumn() || o.negate || o.unmarked != "":
	case c.impliedSide() == debitSide:
		o.unmarked = "out"
	case c.negative > 0:
		o.unmarked = "in"
	}
}
