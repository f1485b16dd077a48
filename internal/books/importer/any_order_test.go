package importer

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

var banks = flag.Int("banks", 28, "the number of generated banks outside the quick tests")

// customer imports the downloads of a generated bank.
type customer struct {
	*bench
	bank   *generatedBank
	loaded []extract
	// tidy says that all downloads are whole days in one format. Only a gap may then be refused.
	tidy bool
}

// cut returns downloads that cover all days of the bank, in a random order. Some overlap, and some
// occur twice.
func (bank *generatedBank) cut(random *rand.Rand, formats []string, withinDays bool) []extract {
	var all []extract
	for from, lo := 0, 0; from < bankDays; {
		through := min(from+3+random.IntN(12), bankDays-1)
		overlap := random.IntN(2) * random.IntN(6)
		x := bank.extract(max(0, from-overlap), through, formats[random.IntN(len(formats))])
		if withinDays {
			x.lo = max(0, lo-overlap)
			if through < bankDays-1 {
				x.hi = max(lo, x.hi-random.IntN(3))
			}
		}
		if x.lo == x.hi && through < bankDays-1 {
			continue
		}
		for i := 0; x.lo < x.hi && i < 1+random.IntN(4)/3; i++ {
			all = append(all, x)
		}
		from, lo = through+1, x.hi
	}
	random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// load imports a download, and follows the remedy of a refusal. It reports false if the remedy is
// to import another download first. bench.run checks that a refusal writes nothing.
func (c *customer) load(x extract) bool {
	said := c.run(x.text(), ofBank)
	c.t.Logf("%s of the days %d to %d, rows %d to %d: %s", x.format, x.from, x.through, x.lo, x.hi,
		said)
	switch {
	case strings.Contains(said, " added, "):
	case strings.Contains(said, "import the missing statement") && c.leavesGap(x):
		return false
	case c.tidy:
		c.t.Fatalf("an ordinary file is refused:\n%s", x.text())
	case strings.Contains(said, "all rows of"):
		whole := c.bank.extract(c.bank.rows[x.lo].day, c.bank.rows[x.hi-1].day, x.format)
		if whole.lo == x.lo && whole.hi == x.hi {
			c.t.Fatal("the download has all rows of its days already")
		}
		return c.load(whole)
	case strings.Contains(said, "--plan") && c.decisions == "":
		c.decideByBank(x)
		defer func() { c.decisions = "" }()
		return c.load(x)
	default:
		c.t.Fatalf("the refusal names no remedy that applies:\n%s", x.text())
	}
	c.loaded = append(c.loaded, x)
	c.wantBankBalances()
	return true
}

// leavesGap reports whether some row lies between a download and the nearest loaded one.
func (c *customer) leavesGap(x extract) bool {
	return !slices.ContainsFunc(c.loaded, func(y extract) bool {
		return y.lo <= x.hi && x.lo <= y.hi
	})
}

// decideByBank decides the doubtful rows as someone would who knows the bank's transactions.
func (c *customer) decideByBank(x extract) {
	plan := c.plan(x.text(), ofBank)
	edits := make([]string, len(plan)-1)
	// The plan lists the rows oldest first, after its header and any opening balance.
	for i, first := x.lo, len(plan)-(x.hi-x.lo); i < x.hi; i++ {
		if at := first + i - x.lo; plan[at][verdictColumn] == "review" {
			edits[at-1] = "post"
			hasRow := func(y extract) bool { return y.lo <= i && i < y.hi }
			if slices.ContainsFunc(c.loaded, hasRow) {
				edits[at-1] = "link"
			}
		}
	}
	c.decide(plan, edits...)
}

// wantBankBalances compares the books with the bank on every day that a loaded download covers.
func (c *customer) wantBankBalances() {
	cells := strings.Fields(c.cells("SELECT date, CASE side WHEN 'D' THEN 100 ELSE -100 END * " +
		"amount FROM postings WHERE account = 'assets:bank'"))
	for _, x := range c.loaded {
		for _, day := range x.coveredDays() {
			date, got := bankDate(day, time.DateOnly), 0
			for posting := range slices.Chunk(cells, 2) {
				if cents, _ := strconv.Atoi(posting[1]); posting[0] <= date {
					got += cents
				}
			}
			if want := c.bank.before(c.bank.firstOf(day + 1)); got != want {
				c.t.Fatalf("on %s the books have %d cents, and the bank has %d", date, got, want)
			}
		}
	}
}

func TestTheBooksEqualTheBankAfterAnyOrderOfImports(t *testing.T) {
	for seed := range testenv.Size(t, 2, *banks) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(seed), 1))
			c := &customer{bench: newShop(t), bank: generateBank(random)}
			// The seeds go through each format alone, all formats mixed, and tables that are cut
			// within days.
			formats, kind := bankFormats, (seed+4)%(len(bankFormats)+2)
			withinDays := kind > len(bankFormats)
			if c.tidy = kind < len(bankFormats); c.tidy {
				formats = formats[kind : kind+1]
			} else if withinDays {
				formats = formats[:2]
			}
			all := c.bank.cut(random, formats, withinDays)
			for waiting := slices.Clone(all); len(waiting) > 0; {
				before := len(waiting)
				if waiting = slices.DeleteFunc(waiting, c.load); len(waiting) == before {
					t.Fatal("every download waits for another")
				}
			}
			for _, x := range slices.Clone(c.loaded) {
				c.want(x.text(), ofBank, "0 added")
			}
			c.wantOpen("12-31", "")
		})
	}
}

// The customer follows each remedy, and the books end with the bank's balance.
func TestTheBooksEqualABankWithoutRunningBalances(t *testing.T) {
	for seed := range testenv.Size(t, 1, *banks/4) {
		random := rand.New(rand.NewPCG(uint64(seed), 2))
		b, bank, moved := newShop(t), generateBank(random), map[int]bool{}
		for from, known := 0, 0; from < bankDays-5; from += 11 {
			x := bank.extract(from, min(from+16, bankDays-1), "")
			// remedies has the options that must be needed, by a part of the refusal that names
			// them.
			remedies, subtotals := map[string]string{}, random.IntN(2) == 0
			if subtotals {
				remedies[`"skip ^Kopā$"`] = "; skip ^Kopā$"
			}
			if from == 0 {
				remedies["may include later rows"] = "; post-opening; balance " +
					centsText(bank.before(x.hi)) + "; on " + bankDate(x.through, time.DateOnly)
			}
			// The first row of the overlap stays, so that the file has a known row.
			if i := x.lo + 1 + random.IntN(4); i < known && bank.rows[i].text != "Tram fare" {
				moved[i], remedies["--match all if"] = true, "; match all"
			}
			text, options := x.bare(subtotals, moved), ofBank
			for said := b.run(text, options); !strings.Contains(said, " added, "); {
				before := len(remedies)
				for part, option := range remedies {
					if strings.Contains(said, part) {
						options += option
						delete(remedies, part)
					}
				}
				if len(remedies) == before {
					t.Fatalf("seed %d: %s\n%s", seed, said, text)
				}
				said = b.run(text, options)
			}
			known = x.hi
			b.wantCells("SELECT 100 * net_debit FROM balances('2025-12-31') "+
				"WHERE account = 'assets:bank'", fmt.Sprint(bank.before(x.hi)))
		}
	}
}
