package bookfile

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// column is what is known about one column of a file.
type column struct {
	meaning
	named   meaning // what the name suggests, even if the column gets another role
	name    string  // in the header
	unit    string  // the currency that the header names
	given   bool    // the role is from --columns
	tested  bool    // a rule refers to the column
	tagging tagging
	numbers numberColumn
	profile profile
	values  valueSurvey
}

// columnOption is one item of --columns: the role of the next column, or of the one with a name.
type columnOption struct {
	name    string
	role    role
	tagging tagging
}

func parseColumns(list string) (options []columnOption, err error) {
	for item := range strings.SplitSeq(list, ",") {
		var o columnOption
		if at := strings.LastIndexByte(item, '='); at >= 0 {
			o.name, item = strings.TrimSpace(item[:at]), item[at+1:]
		}
		item = strings.ToLower(strings.TrimSpace(item))
		if at := slices.Index(roleNames[:], item); at >= 0 {
			o.role = role(at)
		} else if at := slices.Index(taggingNames[:], item); at > 0 {
			o.tagging = tagging(at)
		} else if o.role = meanings()[fold(item)].role; o.role == roleNone && item != "" {
			return nil, fmt.Errorf("%q is none of %s, tag, tags", item,
				strings.Join(roleNames[:], ", "))
		}
		if len(options) > 0 && (o.name == "") != (options[0].name == "") {
			return nil, errors.New("give either a role for each column, or NAME=ROLE for some")
		}
		options = append(options, o)
	}
	return options, nil
}

// positional reports whether --columns lists the columns in their order.
func (o *Options) positional() bool { return len(o.columns) > 0 && o.columns[0].name == "" }

// nameColumn returns a column with the meaning that a cell of the header gives it, or that
// --columns gives to that name. A role from --columns has the rank -1, so it wins over every known
// name.
func (f *File) nameColumn(name string) column {
	name = strings.TrimPrefix(name, typedMark)
	c := column{name: strings.Clone(name)}
	// A cell this long is a text, not the name of a column.
	if len(name) > 100 {
		return c
	}
	c.readName(name)
	// A text column would change the references, so camel case gives only a date or money.
	if c.role == roleNone && f.camelCase {
		split := c
		split.readName(splitCamelCase(name))
		if split.role <= roleBalance {
			c = split
		}
	}
	// A column such as "Book balance" wins over one such as "Available balance".
	if c.role == roleBalance && !isBookedColumn(name) {
		c.rank = looseRank + 1
	}
	c.named = c.meaning
	for _, o := range f.options.columns {
		switch {
		case o.name == "" || !sameName(o.name, c.name):
		case o.tagging != noTags:
			c.tagging = o.tagging
		default:
			c.meaning, c.given = meaning{o.role, -1}, true
		}
	}
	return c
}

// readName gives the column the meaning and the currency that a name suggests. It tries the whole
// name, then shorter forms of it, and finally single keywords in it.
func (c *column) readName(name string) {
	name = strings.ReplaceAll(plain(name), "#", " no ")
	c.meaning = meanings()[fold(name)]
	// "Betrag (€)", "Amount in EUR" and "created_utc" are known names with a qualifier.
	parts := strings.FieldsFunc(name, func(r rune) bool {
		return strings.ContainsRune(" _()[]", r)
	})
	var kept []string
	for _, part := range parts {
		switch {
		// A part names the currency unless the whole name is known already. A symbol such as €
		// folds to nothing, and so is no part of a known name.
		case len(parts) > 1 && isKnownUnit(part) && (c.role == roleNone || fold(part) == ""):
			c.unit = strings.Clone(part)
		case !strings.EqualFold(part, "utc") && !strings.EqualFold(part, "gmt"):
			kept = append(kept, part)
		}
	}
	// Try the name without its currency and time zone, and then without its parentheses. The first
	// known form wins.
	short := strings.Join(kept, " ")
	bare, _, _ := strings.Cut(name, "(")
	for _, other := range []string{short, strings.TrimSuffix(short, " in"), bare} {
		if c.role == roleNone {
			c.meaning = meanings()[fold(other)]
		}
	}
	for _, loose := range looseNames {
		if c.role == roleNone && stems(loose.words).hasWordOf(name) {
			c.meaning = meaning{loose.role, looseRank}
		}
	}
}

func sameName(a, b string) bool {
	return strings.EqualFold(a, b) || fold(a) != "" && fold(a) == fold(b)
}

// headerScore rates cells as a header. The score is the number of cells that name a role. It is 0
// unless they name a date and an amount, and also if one of them is a date.
func (f *File) headerScore(cells []string) (score int) {
	var date, money bool
	for _, cell := range cells[:min(len(cells), columnsMax)] {
		if _, isDate := lexDate(cell); isDate && !allDigits(cell) {
			return 0
		}
		r := f.nameColumn(cell).role
		date = date || r == roleDate
		money = money || r >= roleAmount && r <= roleNet
		if r != roleNone {
			score++
		}
	}
	if !date || !money {
		return 0
	}
	return score
}

// assignRoles gives each role to the column with the best rank for it. The other candidates lose
// the role, except that text roles can have several columns. It fails if a date or an amount is
// missing or ambiguous.
func (f *File) assignRoles(header *row) error {
	for r := range f.at {
		f.at[r] = noColumn
	}
	f.readQualifiers()
	for i := range f.columns {
		c := &f.columns[i]
		if best := f.at[c.role]; best == noColumn || c.rank < f.columns[best].rank {
			f.at[c.role] = i
		}
	}
	f.dropNeedlessRoles()
	for i := range f.columns {
		c := &f.columns[i]
		best := f.at[c.role]
		switch {
		// The column keeps its role if it is the best for it, or if it is a text. A tie is refused
		// for a given role, the date, the amount, the debit and the credit; otherwise the first
		// column wins.
		case c.role == roleNone || best == i:
		case c.role >= rolePayee:
		case best != noColumn && c.rank == f.columns[best].rank &&
			(c.given || c.role >= roleDate && c.role <= roleCredit):
			return f.fault(header, i, "column %d has the role %s too: say with --columns which "+
				"one counts", best+1, roleNames[c.role])
		default:
			c.role = roleNone
		}
		if isMoney(c.role) {
			f.money = append(f.money, i)
		}
	}
	return f.requireRoles(header)
}

// readQualifiers tells apart the columns that have an equal claim to be the amount, by what they
// say in parentheses. "Amount (fee)" becomes the fee. A foreign amount, as in "Betrag
// (Fremdwährung)", a tax and a part such as shipping lose the role.
func (f *File) readQualifiers() {
	var best []*column
	for i := range f.columns {
		switch c := &f.columns[i]; {
		case c.role != roleAmount:
		case len(best) == 0 || c.rank < best[0].rank:
			best = []*column{c}
		case c.rank == best[0].rank:
			best = append(best, c)
		}
	}
	for _, c := range best {
		switch _, qualifier, _ := strings.Cut(c.name, "("); {
		case len(best) == 1 || c.given || totalStems.in(qualifier):
		case feeStems.in(qualifier):
			c.meaning = meaning{roleFee, looseRank}
		case foreignStems.in(qualifier) && !strings.Contains(fold(qualifier), "local"),
			taxStems()[fold(qualifier)], partStems.in(qualifier):
			c.role = roleNone
		}
	}
}

func (f *File) has(r role) bool { return f.at[r] != noColumn }

// drop takes the given roles away from their columns, except where --columns gave the role.
func (f *File) drop(all ...role) {
	for _, r := range all {
		if f.has(r) && !f.columns[f.at[r]].given {
			f.columns[f.at[r]].role, f.at[r] = roleNone, noColumn
		}
	}
}

// dropNeedlessRoles decides which money columns to use when the file has several kinds, such as
// amount, debit and credit, gross and net, and drops the roles of the others.
func (f *File) dropNeedlessRoles() {
	// A role is loose if the column's name only contains a keyword, as "Billing amount" does. whole
	// says that the file has a convincing single column for the amount: an exactly named amount
	// column, or a gross or a net column.
	loose := func(r role) bool { return f.has(r) && f.columns[f.at[r]].rank == looseRank }
	whole := f.has(roleAmount) && !loose(roleAmount) || f.has(roleGross) || f.has(roleNet)
	// A debit column without a credit column, or the reverse, yields to any amount column. A
	// loosely named debit column yields to a convincing one.
	if f.has(roleDebit) != f.has(roleCredit) && (whole || f.has(roleAmount)) ||
		whole && loose(roleDebit) {
		f.drop(roleDebit, roleCredit)
	}
	switch {
	// An exactly named amount column stays beside debit and credit, and is compared with them.
	case f.has(roleDebit) && f.has(roleCredit):
		if f.drop(roleGross, roleNet); loose(roleAmount) {
			f.drop(roleAmount)
		}
	// The amount column yields to a pair of gross and net, and a loose one yields to either of
	// them.
	case f.has(roleGross) && f.has(roleNet), loose(roleAmount) && whole:
		f.drop(roleAmount)
	// Otherwise it wins. A net column stays only if a fee column can explain the difference.
	case f.has(roleAmount):
		if f.drop(roleGross); !f.has(roleFee) {
			f.drop(roleNet)
		}
	}
	// A source is of no use without a target, and the reverse.
	if !f.has(roleSource) || !f.has(roleTarget) {
		f.drop(roleSource, roleTarget)
	}
	// A target amount belongs to a payment list, or to the history of an account with several
	// currencies (hasTargets).
	if !f.has(roleSource) && !f.has(roleDebitAccount) && !f.hasTargets() {
		f.drop(roleTargetAmount, roleTargetCurrency)
	}
	// The amount is net of the fee if the fee column is called "Total fees", or in a pair such as
	// "Amount (total)" and "Amount (fee)". orderRows corrects this guess if the balances contradict
	// it.
	if f.has(roleAmount) && !f.has(roleGross) && f.has(roleFee) {
		f.feeIncluded = fold(f.columns[f.at[roleFee]].name) == fold("total fees") ||
			f.columns[f.at[roleFee]].named.role == roleAmount && !f.columns[f.at[roleFee]].given &&
				totalStems.in(f.columns[f.at[roleAmount]].name)
	}
}

// requireRoles fails unless the file has a column for the date and columns for the amount. A debit
// column without a credit column, or the reverse, is accepted only from --columns.
func (f *File) requireRoles(header *row) error {
	missing := ""
	switch {
	case !f.has(roleDate):
		missing = "date"
	case f.has(roleDebit) != f.has(roleCredit):
		if only := max(f.at[roleDebit], f.at[roleCredit]); !f.columns[only].given {
			return f.fault(header, only, "the column of the opposite side was not found: name "+
				"both with %s", f.ColumnsFlag("NAME=debit,NAME=credit"))
		}
	case !f.has(roleAmount) && !f.has(roleDebit) && !f.has(roleGross) && !f.has(roleNet):
		missing = "amount"
	}
	if missing != "" {
		return f.fault(header, noColumn, "no column is the %s: name it with --columns", missing)
	}
	return nil
}
