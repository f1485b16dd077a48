package importer

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/text/spreadsheet"
)

// A plan is a CSV file with the verdict on each row. Only the columns verdict, entries and key are
// read back. None of them looks like a number or a date, so no spreadsheet converts them.

const planHeader = "line,date,amount,currency,description,verdict,entries,reason,candidates,key"

// otherCandidatesMax is how many further open items of a row's amount a plan names.
const otherCandidatesMax = 3

// Verdicts counts the rows of a plan.
type Verdicts struct {
	Known, Link, Post, Skip, Review int
	Weak                            int // the links that may be wrong
}

// WritePlan writes the verdict on each row of a file as CSV. It changes nothing in the ledger.
func WritePlan(
	ctx context.Context, ledger Ledger, file *bookfile.File, client string, o Options, w io.Writer,
) (v Verdicts, err error) {
	o.purpose = planning
	c, err := decideVerdicts(ctx, ledger, file, client, o, noProgress)
	if err != nil {
		return v, err
	}
	counts := map[verdict]*int{
		verdictKnown: &v.Known, verdictLink: &v.Link, verdictPost: &v.Post, verdictSkip: &v.Skip,
		verdictReview: &v.Review,
	}
	buffer := bufio.NewWriter(w)
	// Without the byte order mark, Excel takes the file for Windows-1252.
	_, _ = buffer.WriteString("\ufeff" + planHeader + "\n") // Flush reports a failure
	out, open := csv.NewWriter(buffer), c.openByAmount()
	var escaper spreadsheet.Escaper
	err = c.eachNumbered(func(e *bookfile.Entry, n int) error {
		found, p := c.evidenceAbout(n), &e.Postings[0]
		if found.planned() == verdictPost && e.Date <= c.books.closed {
			found = &evidence{reason: isClosed, verdict: verdictRefuse}
		}
		*counts[found.planned()]++
		if found.isWeakLink() {
			v.Weak++
		}
		candidates := slices.Clip(found.entries)
		for _, it := range open[openKey{flowKey{p.Account, p.Currency}, keyOf(p.Amount)}] {
			if found.verdict != verdictKnown && !slices.Contains(candidates, it) {
				candidates = append(candidates, it)
			}
		}
		amount, _, _ := strings.Cut(bookfile.Money(p.Amount, p.Currency), " ")
		return out.Write([]string{
			c.lineOf(e.DateCell), e.Date.String(), amount, p.Currency,
			escaper.Text(e.Memo), string(found.planned()), labels(found.entries), found.reason.name,
			describeCandidates(candidates, p.Currency), c.rowKey(e, n) + "-" + c.stateKeys[n],
		})
	})
	if err != nil {
		return v, err
	}
	out.Flush()
	return v, buffer.Flush()
}

// evidenceAbout returns the evidence about row n. For a row without any, it makes up evidence whose
// reason says that the row is known or new.
func (c *checker) evidenceAbout(n int) *evidence {
	at, why := c.entryOf[n], isNew
	switch {
	case c.evidenceOf[n] != nil:
		return c.evidenceOf[n]
	case !c.known[n]:
	case c.doubledAt[at] != nil:
		found := *c.doubledAt[at]
		found.reason = wasDoubled
		return &found
	case c.cancelled[at]:
		why = wasReversed
	default:
		why = wasImported
	}
	return &evidence{reason: why, verdict: c.options.verdictOn(why.certainty)}
}

// planned returns the verdict as the plan file shows it.
func (e *evidence) planned() verdict {
	switch {
	case e.needsReview():
		return verdictReview
	case e.verdict == verdictReport:
		return verdictPost
	}
	return e.verdict
}

// openKey is a balance and an amount.
type openKey struct {
	flowKey
	amount amountKey
}

// openByAmount returns the first otherCandidatesMax open items of each balance and amount.
func (c *checker) openByAmount() map[openKey][]*item {
	open := map[openKey][]*item{}
	for _, g := range c.registerList {
		for _, it := range g.items {
			key := openKey{g.flowKey, keyOf(it.Amount)}
			if it.isOpen() && len(open[key]) < otherCandidatesMax {
				open[key] = append(open[key], it)
			}
		}
	}
	return open
}

// label returns the name of an entry in a plan: "#12", or "#12/1" for the second of its command.
func (it *item) label() string {
	if it.Entry > 0 {
		return fmt.Sprintf("#%d/%d", it.Index, it.Entry)
	}
	return "#" + strconv.FormatInt(it.Index, 10)
}

func labels(items []*item) string {
	var all []string
	for _, it := range items {
		all = append(all, it.label())
	}
	return strings.Join(all, " ")
}

// describeCandidates returns the text of the plan's column candidates.
func describeCandidates(items []*item, currency string) string {
	var all []string
	for _, it := range items[:min(len(items), namedRowsMax)] {
		words := []string{it.label(), it.Date.String()}
		if it.Amount.Sign() != 0 {
			words = append(words, bookfile.Money(it.Amount, currency))
		}
		if !bookfile.IsDerived(it.Reference) {
			words = append(words, it.Reference)
		}
		text := fmt.Sprintf("%s %.80s", strings.Join(words, " "), it.Memo)
		all = append(all, strings.Join(strings.Fields(text), " "))
	}
	return strings.Join(all, " | ")
}

// fingerprint returns a hash of some values as eight hexadecimal digits.
func fingerprint(parts ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, parts...))
	return fmt.Sprintf("%x", sum[:4])
}

// rowKey returns the first part of the plan's column key: the number of a row, and a hash of its
// file and of how it was read. An opening balance that the import adds has the word "opening" in
// place of a number.
func (c *checker) rowKey(e *bookfile.Entry, n int) string {
	p, place := &e.Postings[0], fmt.Sprint("r", n+1-c.file.Prepended())
	if n < c.file.Prepended() {
		place = "opening"
	}
	return place + "-" + fingerprint(c.file.Digest, place, e.Date, p.Account, p.Currency, p.Amount)
}

// keyStates computes the second part of the column key, before any decision applies. It is a hash
// of whether the row is known, and of the entries that it may be.
func (c *checker) keyStates() {
	c.stateKeys = make([]string, len(c.known))
	for n, known := range c.known {
		e := c.evidenceAbout(n)
		entries := labels(e.entries)
		// A link with a reversed entry needs its own decision, so a reversal changes the hash.
		if e.reason == reversedEntry {
			entries += e.reason.name
		}
		c.stateKeys[n] = fingerprint(known, c.entryOf[n].index, entries)
	}
}
