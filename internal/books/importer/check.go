package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/iso4217"
	"juno/internal/command/journal"
	"juno/internal/command/lookalike"
	payments "juno/internal/command/payment"
)

// chunkEntries is how many entries have their references looked up, or are submitted, together. It
// is large because the ledger idles between two chunks, while the first batch of the next is signed
// and synced.
const chunkEntries = 8192

// chunkBytes bounds a chunk of large entries.
const chunkBytes = 4 << 20

// checker is the state of one check of a file. decideVerdicts makes a new one whenever it starts
// over.
type checker struct {
	*Plan
	books *books
	matching

	accounts   map[string]*account
	names      []string // the accounts' names, in the order of first use
	flows      map[flowKey]*flow
	flowList   []*flow
	currencies []string // the currencies that the plan creates

	// touched has the flow of each posting of the entry that follow is adding.
	touched []*flow
	// otherReadings (elsewhere.go) and joinable (joined.go) collect rows that an earlier import may
	// have posted in another form.
	otherReadings []otherReading
	joinable      joinable
	categories    categories
	kindless      []string // the new accounts whose names imply no kind
	withoutID     tally    // the rows whose payment id is invalid
	joined        tally    // the rows that the entry column joins to balanced ones

	latest latestDate

	registers    map[flowKey]*register
	registerList []*register
	// amounts has the amounts of a statement's rows, and after countMissing only the missing ones.
	// matchRows drops it once the registers are loaded.
	amounts      []rowAmount
	otherAccount string // a warning that the bank's account number has changed
	unruled      tally  // the known rows that lose their category
	corrected    tally  // the known rows that a person seems to have moved
	// corrections caches the postings that people have made by hand, and movedRows has the entries
	// that this import moves.
	corrections corrections
	movedRows   []*entry
	suspended   map[string]suspended // by account

	met tally // the rows that meet the other side of their transfer in suspense

	evidence   []*evidence
	evidenceOf map[int]*evidence // the strongest, by row
	unsearched bool              // a bounded search has stopped early
	// ambiguity is the finding that the file may be misread, which refuses its missing rows.
	ambiguity error
	// openings has what the import does about the opening entry of each balance.
	openings map[flowKey]*opening
	// earlier has the postings of moves and reversals, and earliest is the first date of a missing
	// entry, or 0 (other_openings.go). undone has the entries that an undo reverses, and is nil in
	// an import.
	earlier  []earlierPosting
	earliest journal.Date
	undone   map[usedAt]bool
	// reviews says that the known rows are examined too, for a plan, decisions or a reconciliation.
	reviews bool
	// doubled has the known rows that may be booked twice (doubled.go).
	doubled   []doubled
	doubledAt map[usedAt]*evidence // by the entry of a row
	// stateKeys has, by row, a hash of its evidence, by which a decision shows what it was made
	// for.
	stateKeys []string
}

// account is an account that a missing entry uses.
type account struct {
	cell    bookfile.Cell // of its first use
	exists  bool
	standIn juno.Amount // its balance in standInCurrency
}

// classifyRows finds the known rows, and the evidence about the others.
func (c *checker) classifyRows(progress juno.Progress) error {
	// This pass over the file is the first half of the progress, and checkEntries is the second.
	err := c.findKnown(func(done, all int) { progress(done/2, all) })
	if c.options.purpose != reconciling {
		err = c.refuseRereading(err)
	}
	// A review needs c.known for every row, and findKnown has left it empty.
	if err == nil && c.reviews && !c.mayKnow() {
		err = c.file.Each(func(*bookfile.Entry) error {
			c.known = append(c.known, false)
			return nil
		})
	}
	if err == nil {
		err = c.findEvidence()
	}
	if err != nil || !c.reviews {
		return err
	}
	err = c.reviewKnown()
	c.keyStates()
	return err
}

// checkEntries makes the checks that concern each missing entry by itself.
func (c *checker) checkEntries(progress juno.Progress) error {
	last := progress
	if c.mayKnow() { // both passes count half, so that the progress only grows
		last = func(done, all int) { progress((all+done)/2, all) }
	}
	if len(c.known) > 0 && !slices.Contains(c.known, false) {
		c.Entries, c.Known = len(c.known), len(c.known)
	} else if err := c.addAll(last); err != nil {
		return err
	}
	if err := c.checkPostdated(); err != nil {
		return err
	}
	c.noteVerdicts()
	c.noteReversed()
	c.noteTally(c.joined, "is joined by its entry column to rows that balance without it",
		"; if another column tells the entries apart, give "+c.file.ColumnsFlag("NAME=entry"))
	c.noteTally(c.withoutID, "is posted without its payment id, which is no valid id", "")
	if !c.mayKnow() {
		return nil
	}
	return inTurn(c.refuseJoined, c.refuseLoneMoves, c.checkWithdrawn)
}

// mayKnow reports whether the ledger may have an entry of the file: by its reference, by its
// position if the file is an export, or by its payment id. If not, the search for known rows is
// skipped.
func (c *checker) mayKnow() bool {
	return c.books.references || c.file.Exported || c.file.HasPaymentIDs() && !c.books.unpaid
}

// findKnown fills c.known, unless the ledger can have no entry of the file. It first looks for
// entries that are identical to their rows, and then for looser matches; see known.go.
func (c *checker) findKnown(progress juno.Progress) error {
	if !c.mayKnow() {
		return nil
	}
	if err := c.loadFilter(); err != nil {
		return err
	}
	if err := c.inChunks(progress, c.findIdentical); err != nil {
		return err
	}
	c.noteByContent(c.roundable, "whose id an earlier release may have rounded from another")
	if !slices.Contains(c.known, false) {
		return nil
	}
	if err := c.findEquals(); err != nil {
		return err
	}
	if err := c.claimAllSimilar(); err != nil {
		return err
	}
	err := c.inChunks(noProgress, func(chunk []bookfile.Entry, n int) error {
		known := c.known[n:][:len(chunk)]
		if err := c.findSimilar(chunk, n); err != nil {
			return err
		}
		return cmp.Or(c.findExported(chunk, known), c.findOtherWordings(chunk, n),
			c.findOtherReadings(chunk, n), c.giveIDs(chunk, known))
	})
	if err != nil {
		return err
	}
	c.voidUnclaimed()
	c.noteByContent(c.unnamed, "without that id")
	c.noteByContent(c.idless, "with an id")
	c.noteByContent(c.respelled, "with that id in another case, or with other leading zeros")
	c.noteByContent(c.reworded, "with a description from other columns")
	return inTurn(c.refuseOtherReadings, c.refuseRenoted, c.refuseOtherUnits)
}

// addAll calls add for every entry of the file. If findKnown has had nothing to search, it also
// extends c.known and gives out the payment ids.
func (c *checker) addAll(progress juno.Progress) error {
	var st journal.Statement
	return c.eachEntry(progress, func(e *bookfile.Entry) error {
		if c.Entries == len(c.known) {
			c.known = append(c.known, false)
		}
		if c.file.HasPaymentIDs() && !c.mayKnow() {
			c.giveID(e, c.known[c.Entries], journal.CheckID(e.PaymentID) == nil)
		}
		return c.add(e, c.known[c.Entries], &st)
	})
}

// eachEntry is like File.Each, but reports progress in rows.
func (c *checker) eachEntry(progress juno.Progress, visit func(*bookfile.Entry) error) error {
	rows := 0
	return c.file.Each(func(e *bookfile.Entry) error {
		if rows++; c.file.Shape == bookfile.Journal {
			rows += len(e.Postings) - 1
		}
		progress(min(rows, c.file.Rows()), c.file.Rows())
		return visit(e)
	})
}

// inChunks is like eachEntry, but visits the entries in chunks that are looked up together. visit
// also gets the number of the chunk's first entry.
func (c *checker) inChunks(progress juno.Progress, visit func([]bookfile.Entry, int) error) error {
	var chunk []bookfile.Entry
	n, size := 0, 0
	err := c.eachEntry(progress, func(e *bookfile.Entry) error {
		// The size is an estimate, in which a posting takes 256 bytes.
		chunk, size = append(chunk, e.Clone()), size+len(e.Memo)+256*len(e.Postings)
		for _, tag := range e.Tags {
			size += len(tag.Value)
		}
		if len(chunk) < chunkEntries && size <= chunkBytes {
			return nil
		}
		err := visit(chunk, n)
		chunk, n, size = chunk[:0], n+len(chunk), 0
		return err
	})
	if err != nil {
		return err
	}
	return visit(chunk, n)
}

func noProgress(int, int) {}

// add counts an entry, and checks it if it is missing.
func (c *checker) add(e *bookfile.Entry, known bool, st *journal.Statement) error {
	if c.Entries++; known {
		c.Known++
		return nil
	}
	if e.Ambiguity != nil {
		return e.Ambiguity
	}
	if e.Date <= c.books.closed {
		return c.refuseClosed(e, c.Entries-1)
	}
	c.latest.add(e)
	c.earliest = min(cmp.Or(c.earliest, lastDate), e.Date)
	c.countCategory(e)
	if e.Joined != nil {
		c.joined.addCell(*e.Joined)
	}
	if p := &e.Postings[0]; c.file.Shape == bookfile.Statement && !e.IsOpening() {
		c.registerOf(p.Account, p.Currency).notePosted(e.Date, p.Amount, e.Counter())
	} else if c.file.Shape != bookfile.Statement {
		c.Turnovers.addEntry(e)
	}
	if err := c.redirect(e, c.Entries-1); err != nil {
		return err
	}
	c.command(e, c.Entries-1, st)
	if c.books.references {
		c.joinable.add(e, st)
	}
	for i := range e.Postings {
		if err := c.checkPosting(&e.Postings[i]); err != nil {
			return err
		}
	}
	if len(c.First) < firstEntries {
		c.First = append(c.First, st.String())
	}
	c.follow(e, st, nil)
	c.keepCommand(st, c.Entries-1)
	if isOrdinary(&st.Entry) {
		return nil
	}
	// A large entry may exceed a limit, so its command is printed and parsed as it will be
	// sent.
	text := st.String()
	if len(text) > juno.CommandTextBytesMax {
		return c.file.Errorf(e.DateCell, "the entry takes %d bytes as a command, at most %d",
			len(text), juno.CommandTextBytesMax)
	}
	if _, err := journal.Parse(text); err != nil {
		return c.file.Errorf(e.DateCell, "%s", refusal(err.Code, err.Cause))
	}
	return nil
}

// isOrdinary reports whether an entry is far from every limit of a command, so that it need not be
// printed and parsed to be checked. Its names, date and amounts are valid already.
func isOrdinary(e *journal.Entry) bool {
	plain := func(s string) bool {
		return len(s) <= journal.TagValueBytesMax && utf8.ValidString(s) &&
			strings.IndexByte(s, 0) < 0
	}
	return len(e.Postings) <= 8 && len(e.Tags) <= 4 && plain(e.Memo) &&
		!slices.ContainsFunc(e.Tags, func(t journal.Tag) bool { return !plain(t.Value) })
}

// checkPosting checks the account's name and the decimal places of the amount. It notes the account
// for planAccounts, and plans the currency if the ledger lacks it.
func (c *checker) checkPosting(p *bookfile.Posting) error {
	if c.accounts[p.Account] == nil {
		if err := juno.CheckName(p.Account); err != nil {
			return c.file.Errorf(p.AccountCell, "%v", err)
		}
		name := strings.Clone(p.Account)
		c.accounts[name], c.names = &account{cell: p.AccountCell}, append(c.names, name)
	}
	scale, ok := c.books.scales[p.Currency]
	if !ok {
		var err error
		if scale, err = c.planCurrency(p); err != nil {
			return err
		}
	}
	if scale != anyScale && !p.Amount.HasScale(uint8(scale)) {
		advice := ""
		if c.file.ComputesCosts {
			advice = "; if it follows from a cost, write the amount, or give --round-costs"
		}
		return c.file.Errorf(p.AmountCell, "%s%s", refusal(juno.CodeScale,
			fmt.Sprintf("%s has %d decimal places, %s is finer", p.Currency, scale,
				p.Amount.Abs())), advice)
	}
	return nil
}

// planCurrency plans the creation of a posting's currency, and returns its scale, the number of
// decimal places. The scale comes from the file, or else from ISO 4217. If neither gives one, it is
// anyScale.
func (c *checker) planCurrency(p *bookfile.Posting) (_ int, err error) {
	code := strings.Clone(p.Currency)
	if !c.options.Create {
		return 0, bookfile.Ask(c.file.Errorf(p.AmountCell, "%s", refusal(juno.CodeCurrency,
			fmt.Sprintf("the ledger has no currency %s; --create makes it", code))),
			"create")
	}
	scale, command := anyScale, juno.VerbCreateCurrency+" "+code+" any"
	if places, ok := iso4217.Places(code); ok && places != iso4217.NoMinorUnit {
		scale, command = places, fmt.Sprintf("%s %s %d", juno.VerbCreateCurrency, code, places)
	}
	if stated := c.file.Scale(code); stated != "" {
		command = juno.VerbCreateCurrency + " " + code + " " + stated
		if scale, err = strconv.Atoi(stated); err != nil {
			scale = anyScale
		}
	}
	refused, message, err := c.books.try(command)
	if err != nil {
		return 0, err
	}
	if refused != "" {
		return 0, c.file.Errorf(p.AmountCell, "currency %s cannot be created: %s", code,
			refusal(refused, message))
	}
	c.books.scales[code] = scale
	c.currencies, c.Currencies = append(c.currencies, code), append(c.Currencies, command)
	return scale, nil
}

// planAccounts looks the accounts up, and plans the creation of the missing ones.
func (c *checker) planAccounts() error {
	const query = "SELECT name, currency, balance, floor, ceiling FROM accounts WHERE name"
	err := eachIn(c.books, query+inList, c.names, func(row []juno.Value) error {
		a := c.accounts[row[0].Text]
		if a == nil {
			return fmt.Errorf("read the ledger: got the account %q without asking", row[0].Text)
		}
		a.exists = true
		balance, _ := amountOf(row[2])
		if row[1].Text == standInCurrency {
			a.standIn = balance
		}
		if f := c.flows[flowKey{row[0].Text, row[1].Text}]; f != nil {
			return c.checkBeyondLimit(f, balance, row[3], row[4])
		}
		return nil
	})
	if err != nil {
		return err
	}
	skeletons := map[string]string{}
	for _, name := range c.names {
		a := c.accounts[name]
		// A name outside the client's scope, or a reserved one, cannot be opened. Treat it as
		// existing, so that the trials report the ledger's own refusal, if there is one.
		a.exists = a.exists || !c.books.limit.Covers(name) || payments.IsReserved(name)
		if a.exists {
			continue
		}
		if !c.options.Create {
			return bookfile.Ask(c.file.Errorf(a.cell, "%s", refusal(juno.CodeAccount,
				fmt.Sprintf("the ledger has no account %q; --create opens it", name))),
				"create")
		}
		if err := cmp.Or(juno.CheckNewName(name), c.refuseOtherCase(name)); err != nil {
			return c.file.Errorf(a.cell, "%v", err)
		}
		// Check for lookalike names here, because the trials see only a part of the new accounts at
		// a time. Two names that are both ASCII are allowed to look alike.
		skeleton := lookalike.Skeleton(name)
		if other, ok := skeletons[skeleton]; !ok {
			skeletons[skeleton] = name
		} else if !lookalike.ASCII(name) || !lookalike.ASCII(other) {
			return c.file.Errorf(a.cell, "%s", refusal(juno.CodeName,
				fmt.Sprintf("name %+q looks like that of the account %+q", name, other)))
		}
		if len(c.Accounts) == 0 {
			if c.keepsFloors, err = c.books.refusesFloorNone(); err != nil {
				return err
			}
		}
		st := c.openStatement(name)
		c.Accounts = append(c.Accounts, st.String())
		if c.file.KindOf(name) == "" && name != bookfile.DefaultCounterAccount {
			c.kindless = append(c.kindless, name)
		}
	}
	return nil
}
