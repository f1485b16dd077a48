package importer

import "fmt"

// Detectors are the searches that return evidence that the ledger has a row. Only the table
// verdicts, or the user's decision, says what becomes of the row. The detectors and their reasons
// are frozen, because each guess that helps a rare case harms an ordinary one
// (docs/internals/DECISIONS.md).

// A line is a missing row of a statement during matching. A detector is a search that returns
// evidence, which says that some lines may be some items. Evidence has a reason, and each reason
// has a certainty. The certainties are, from the strongest to the weakest: imported, certain,
// inferred, disputed, likely, similar, distinct and unrelated. The verdict on evidence
// is to link the row to the items, post it, skip it or refuse the file. A link is the record that a
// row is an entry which was in the books already. A plan file lists the verdicts, and the user's
// edits of it are decisions.

// evidence says that some rows may be some entries. Either list can have several, but normally not
// both. entries is empty if the detector cannot name them.
type evidence struct {
	rows     []*line
	entries  []*item
	reason   *reason
	register *register // nil outside a statement
	verdict  verdict
}

// certainty says how strong some evidence is. It selects a row of the table verdicts, which
// describes each value. Lower values are more certain.
type certainty int

const (
	imported certainty = iota
	certain
	inferred
	disputed
	likely
	similar
	distinct
	unrelated
)

// isReported reports whether a link with this certainty gets a note, because it may be wrong.
func (c certainty) isReported() bool { return c == inferred || c == disputed }

// verdict is what becomes of a row.
type verdict string

const (
	verdictKnown  verdict = "known"
	verdictLink   verdict = "link"
	verdictPost   verdict = "post"
	verdictReport verdict = "post and report"
	verdictRefuse verdict = "refuse"
	// The table verdicts gives neither of these two.
	verdictSkip   verdict = "skip"
	verdictReview verdict = "review"
)

// verdicts gives the verdict for each certainty: by default, with --match all and
// with --match none. An empty cell in the last two columns means that the flag changes nothing. The
// table in docs/reference/IMPORT.md is made from this one.
var verdicts = [...]struct {
	evidence            string
	standard, all, none verdict
}{
	imported: {
		"The row was imported and not undone, even if its entry was reversed by hand",
		verdictKnown, "", "",
	},
	certain: {
		"An open item of that amount has the row's id, reference or text",
		verdictLink, "", verdictPost,
	},
	inferred: {
		"Only balances or a part of the text confirm the pair, the entry is distant, or a " +
			"transfer has no rule",
		verdictLink, "", verdictPost,
	},
	disputed: {
		"The link would leave no open item, but the row's rule names another account, the " +
			"texts conflict, or only the entry is a cheque",
		verdictRefuse, verdictLink, verdictPost,
	},
	likely: {
		"Only amounts and dates suggest an open item, a sum, a transfer, or another download's row",
		verdictRefuse, verdictLink, verdictPost,
	},
	similar: {
		"An entry resembles the row but differs, for example by a mistyped amount, or the " +
			"row's entry was reversed",
		verdictRefuse, "", verdictPost,
	},
	distinct: {
		"An equal entry has another id, or a date that no statement covers; or an entry has " +
			"only the row's text",
		verdictReport, "", "",
	},
	unrelated: {"None", verdictPost, "", ""},
}

// verdictOn looks up the verdict for a certainty under the options.
func (o *Options) verdictOn(c certainty) verdict {
	switch row := &verdicts[c]; {
	case o.Match == matchAll && row.all != "":
		return row.all
	case o.Match == matchNone && row.none != "":
		return row.none
	default:
		return row.standard
	}
}

// reason is a kind of evidence.
type reason struct {
	certainty
	name string // the text of the plan's column reason
	// claim follows "may be" in a message, with the entries in the place of %s. Without %s, it
	// is a whole note.
	claim string
}

var (
	wasImported = &reason{imported, "imported before", ""}
	wasReversed = &reason{imported, "imported before, and reversed by hand", ""}
	wasDoubled  = &reason{imported, "imported before, and may be booked twice", ""}
	isNew       = &reason{unrelated, "not in the books", ""}
	isClosed    = &reason{unrelated, "not in the books, which are closed for that day", ""}
	byDecision  = &reason{certain, "decision", ""}

	byReference = &reason{certain, "same amount and reference", ""}
	byText      = &reason{certain, "same amount and text", ""}
	byOverlap   = &reason{certain, "same days in another format", ""}
	byReport    = &reason{certain, "interim report and statement", ""}
	byTransfer  = &reason{certain, "transfer", ""}

	// The bank's balance would differ if a row of two downloads were posted twice.
	byBankBalance = &reason{certain, "confirmed by the balances", ""}

	byBalances = &reason{
		inferred, "confirmed only by the balances", "%s, only because the balances then agree",
	}
	byDistantReference = &reason{
		inferred, "same amount and reference, distant date",
		"%s, which its text names, although it is more than --match-days days away",
	}
	byCommonText = &reason{
		inferred, "same amount, common text", "%s, by a text that another payment can have too",
	}
	byBareTransfer = &reason{
		inferred, "transfer without a rule",
		"%s, a transfer from another statement, although the row fits no rule",
	}

	againstRule = &reason{
		disputed, "same amount, another account", "%s, although its rule names another account",
	}
	againstText = &reason{
		disputed, "same amount, another text", "%s, although the texts conflict",
	}
	againstUsual = &reason{
		disputed, "usual amount, another text",
		"%s, although the texts have no word in common and other rows have that amount",
	}
	againstNumber = &reason{disputed, otherCheque.name, "%s, although the numbers differ"}
	againstCheque = &reason{disputed, otherCheque.name, "%s, although only the entry is a cheque"}

	nearAmount    = &reason{likely, "same amount, near date", "%s"}
	lateAmount    = &reason{likely, "same amount, distant date", "%s"}
	otherDownload = &reason{likely, "row of another download", "%s"}
	lateTransfer  = &reason{likely, "late transfer", "a transfer that is booked as %s"}
	runSum        = &reason{likely, "sum", "%s"}
	scatteredSum  = &reason{likely, "possible sum", "%s"}

	otherAmount = &reason{similar, "another amount", "%s, with a mistyped amount"}
	partialSum  = &reason{similar, "partly booked", "%s, with a rest that is not booked"}
	otherCheque = &reason{similar, "amount of a cheque", "%s, a cheque of the same amount"}
	feeTransfer = &reason{similar, "transfer with another amount", lateTransfer.claim}
	rebooked    = &reason{similar, "changed row", "%s with another date, account, amount or text"}
	crossed     = &reason{
		similar, "transfer with another account",
		"a transfer that the statement of its other account has posted to a third one%s",
	}
	unlinked = &reason{
		similar, "linked before, and reversed by hand",
		"in the books already, as it was linked with the reversed %s",
	}
	laterText      = &reason{similar, "equal entry, later date", "%s, with a mistyped date"}
	reversedEntry  = &reason{similar, "reversed entry", "%s"}
	correctedEntry = &reason{similar, "corrected entry", "%s, if that corrects a reversed entry"}
	uncompared     = &reason{
		similar, "before the snapshot", "in the books already%s: the ledger begins with a " +
			"snapshot, and its earlier entries without a reference cannot be compared",
	}

	otherPayment = &reason{distinct, "probably another payment", "%s"}
	otherID      = &reason{distinct, "equal entry with another id", twinNote + twinRemedy}
	otherBankID  = &reason{distinct, otherID.name, twinNote + bankTwinRemedy}
	nextPayment  = &reason{
		distinct, laterText.name, "is posted, although an entry after the statement has " +
			"its amount and text: if it is the same payment, reverse that entry",
	}
)

// findEvidence runs the detectors, the strongest first, and looks up the verdicts.
func (c *checker) findEvidence() error {
	for _, detect := range []func() ([]*evidence, error){
		c.matchRows, c.findCrossed, c.findRebooked, c.findUncompared,
		c.findTwins,
	} {
		found, err := detect()
		if err != nil {
			return err
		}
		for _, e := range found {
			e.verdict = c.options.verdictOn(e.reason.certainty)
			c.addEvidence(e)
		}
	}
	return nil
}

// addEvidence records some evidence. The first evidence about a row, which is the strongest, goes
// into c.evidenceOf.
func (c *checker) addEvidence(e *evidence) {
	c.evidence = append(c.evidence, e)
	for _, l := range e.rows {
		if c.evidenceOf[l.n] == nil {
			c.evidenceOf[l.n] = e
		}
	}
}

// isUnexplained reports whether the nth row is missing, and no detector has evidence about it.
func (c *checker) isUnexplained(n int) bool { return !c.known[n] && c.evidenceOf[n] == nil }

// needsReview reports whether the evidence asks for the user's decision.
func (e *evidence) needsReview() bool { return e.verdict == verdictRefuse }

// applyVerdicts marks the linked and skipped rows as known, and computes the cleared balances.
func (c *checker) applyVerdicts() error {
	matches := map[*register][]*evidence{}
	for _, e := range c.evidence {
		switch e.verdict {
		case verdictLink:
			c.Matched += len(e.rows)
		case verdictSkip:
			c.Skipped += len(e.rows)
		default:
			continue
		}
		matches[e.register] = append(matches[e.register], e)
		for _, l := range e.rows {
			c.known[l.n] = true
		}
	}
	for _, g := range c.registerList {
		c.settle(g, matches[g])
		if g.book.Err != nil {
			return fmt.Errorf("add the postings of %s: %w", g.account, g.book.Err)
		}
	}
	// A refusal that waited for matching applies if its row is still missing.
	for _, clash := range c.clashes {
		if !c.known[clash.n] {
			return clash.fault
		}
	}
	return nil
}
