package backend

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
)

var payoutSeed = flag.Uint64("payout-seed", 1, "the seed of TestGeneratedPayouts")

var sellers, payees = []string{"ann", "bob"}, []string{"p0", "p1", "p2"}

// sale is an entry of the model, and share a line of the list that says who gets a seller's sales.
type (
	sale struct {
		number, dollars int
		seller          string
		tags            []string
	}
	share struct {
		seller, payee string
		percent       int
	}
)

// TestGeneratedPayouts pays out sales through joins, files and VALUES. A payout must be refused if
// the model finds a sale that one payee gets twice, or whose parts exceed it, and must otherwise
// pay what the model pays.
func TestGeneratedPayouts(t *testing.T) {
	rng, refusals := rand.New(rand.NewPCG(*payoutSeed, 0)), 0
	b, path := newQuotedBooks(t), filepath.Join(t.TempDir(), "shares.csv")
	sales := bookSales(b, rng)
	const rounds = 240
	for round := range rounds {
		from, copies := generateSales(rng)
		shares := generateShares(rng)
		memo := fmt.Sprint("round ", round)
		isFlat := rng.IntN(3) == 0
		shape := oneOf(rng, payoutShapes...)
		if isFlat {
			shape = oneOf(rng, feeShapes...)
		}
		// The sales are in dollars, and a pound is paid for each if they are converted.
		currency := oneOf(rng, "USD", "USD", "USD", "GBP")
		text := "INSERT INTO transfers (source, target, amount, currency, memo) " +
			strings.NewReplacer("SALES", from, "SHARES", listOf(t, rng, shares, path), "MEMO",
				"'"+currency+"', '"+memo+"'").Replace(shape)
		want, paid, isRefused := modelPayout(sales, copies, shares, isFlat)
		if !isFlat && currency == "USD" {
			byPayee := strings.Contains(shape, "BY payee") && !strings.Contains(shape, "ORDER BY")
			isRefused = isRefused || exceedsSales(sales, paid, byPayee)
		}
		script := text
		if rng.IntN(3) == 0 {
			script = afterAWrite(text)
		}
		shown := b.run(script, oneOf(rng, "", juno.DialectPostgres))
		if isRefused {
			refusals++
			clear(want)
		}
		if isRefused != (strings.Contains(shown, "twice, because") ||
			strings.Contains(shown, "more than its amount")) {
			t.Fatalf("%s\nwith %v: refused is %v, but it shows %s", text, shares, isRefused, shown)
		}
		for _, payee := range payees {
			got := b.count("SELECT to_integer(coalesce(sum(amount_minor), 0)) FROM transfers "+
				"WHERE memo = ? AND target = '"+payee+"'", memo)
			if got != int64(want[payee]) {
				t.Fatalf("%s\nwith %v: %s gets %d cents, want %d\n%s", text, shares, payee, got,
					want[payee], shown)
			}
		}
	}
	if refusals < rounds/4 || refusals > rounds*3/4 {
		t.Errorf("%d of %d payouts are refused; want both outcomes often", refusals, rounds)
	}
}

// salePart is what a payee gets of the sale with a number.
type salePart struct{ sale, cents int }

// modelPayout returns the cents and the parts of each payee, and whether one of them gets a sale
// twice. copies says how often the query reads a sale. A flat fee is a dollar for each sale and
// line.
func modelPayout(
	sales []sale, copies func(sale) int, shares []share, isFlat bool,
) (cents map[string]int, parts map[string][]salePart, isTwice bool) {
	cents, parts = map[string]int{}, map[string][]salePart{}
	for _, s := range sales {
		uses := map[string]int{}
		for _, line := range shares {
			for i := 0; line.seller == s.seller && i < copies(s); i++ {
				part := salePart{s.number, s.dollars * line.percent}
				if isFlat {
					part.cents = 100
				}
				uses[line.payee]++
				cents[line.payee] += part.cents
				parts[line.payee] = append(parts[line.payee], part)
				isTwice = isTwice || uses[line.payee] > 1
			}
		}
	}
	return cents, parts, isTwice
}

// exceedsSales reports whether several payments for the same sales add up to more than those sales,
// and half a cent for each part. With byPayee, each payee gets one payment with all of its parts.
func exceedsSales(sales []sale, parts map[string][]salePart, byPayee bool) bool {
	payments, halfCents := map[string]int{}, map[string]int{}
	for _, own := range parts {
		size := 1
		if byPayee {
			size = len(own)
		}
		for payment := range slices.Chunk(own, size) {
			which, limit, paid := "", 0, 0
			for _, p := range payment {
				which += fmt.Sprint(p.sale, " ")
				limit += 200 * sales[p.sale].dollars
				paid += 2*p.cents - 1
			}
			payments[which]++
			halfCents[which] += paid
			if payments[which] > 1 && halfCents[which] > limit {
				return true
			}
		}
	}
	return false
}

// payoutShapes pay the same amounts in different ways. SALES has the columns of transfers.
var payoutShapes = []string{
	"SELECT 'cash', payee, amount * share, MEMO FROM SALES JOIN SHARES ON seller = target",
	"SELECT 'cash', payee, sum(amount * share), MEMO FROM SALES JOIN SHARES ON seller = target " +
		"GROUP BY payee",
	"SELECT DISTINCT 'cash', payee, sum(share * amount) OVER (PARTITION BY payee), MEMO " +
		"FROM SHARES JOIN SALES ON seller = target",
	"WITH due AS MATERIALIZED (SELECT payee, round(amount * share, 2) AS due FROM SALES, SHARES " +
		"WHERE seller = target) SELECT 'cash', payee, sum(due), MEMO FROM due GROUP BY payee",
	"SELECT 'cash', payee, total * share, MEMO FROM SHARES JOIN (SELECT target, sum(amount) " +
		"AS total FROM SALES GROUP BY target) s ON seller = target",
	"SELECT 'cash', payee, due, MEMO FROM (SELECT payee, share * (SELECT sum(amount) FROM SALES " +
		"WHERE target = seller) AS due FROM SHARES) s WHERE due > 0 ORDER BY payee",
	"SELECT 'cash', payee, due, MEMO FROM SALES, LATERAL (SELECT payee, CASE WHEN share <> 1 " +
		"THEN amount * share ELSE amount END AS due FROM SHARES WHERE seller = target) s",
}

// feeShapes pay the same flat fees in different ways.
var feeShapes = []string{
	"SELECT 'cash', payee, 1, MEMO FROM SALES JOIN SHARES ON seller = target",
	"SELECT 'cash', payee, count(*), MEMO FROM SALES JOIN SHARES ON seller = target GROUP BY payee",
	"WITH fees AS (SELECT target, 1.00 AS fee FROM SALES) SELECT 'cash', payee, sum(fee), MEMO " +
		"FROM fees JOIN SHARES ON seller = target GROUP BY payee",
	"SELECT 'cash', payee, n * 1.00, MEMO FROM SHARES JOIN (SELECT target, count(*) AS n " +
		"FROM SALES GROUP BY target) s ON seller = target",
	"SELECT 'cash', payee, n, MEMO FROM (SELECT payee, (SELECT count(*) FROM SALES " +
		"WHERE target = seller) AS n FROM SHARES) s WHERE n > 0",
}

func oneOf[T any](rng *rand.Rand, all ...T) T { return all[rng.IntN(len(all))] }

// bookSales books sales in pairs under one log index. Many have the same seller and amount.
func bookSales(b quotedBooks, rng *rand.Rand) (sales []sale) {
	for _, name := range slices.Concat(sellers, payees) {
		b.run(fmt.Sprintf("Open %q", name), "")
	}
	b.run("CreateCurrency GBP 2", "")
	var posts []string
	for n := range 12 {
		s := sale{n, oneOf(rng, 30, 30, 50), oneOf(rng, sellers...), oneOf(rng, nil,
			[]string{"order"}, []string{"channel"}, []string{"order", "channel"})}
		post := fmt.Sprintf(`Post ref "s%02d"`, n)
		for _, tag := range s.tags {
			post += fmt.Sprintf(` tag %q "x"`, tag)
		}
		sales, posts = append(sales, s), append(posts,
			fmt.Sprintf(`%s debit "cash" %d USD, credit %q %[2]d USD`, post, s.dollars, s.seller))
	}
	for pair := range slices.Chunk(posts, 2) {
		b.run("Group { "+strings.Join(pair, "; ")+" }", "")
	}
	return sales
}

// generateSales returns an item of FROM with some sales, and how often it has each.
func generateSales(rng *rand.Rand) (from string, copies func(sale) int) {
	count := func(conditions ...bool) int {
		return len(slices.DeleteFunc(conditions, func(holds bool) bool { return !holds }))
	}
	between := func() (string, func(sale) bool) {
		low := rng.IntN(12)
		high := low + rng.IntN(4)
		return fmt.Sprintf("SELECT * FROM transfers WHERE reference BETWEEN 's%02d' AND 's%02d'",
			low, high), func(s sale) bool { return low <= s.number && s.number <= high }
	}
	first, inFirst := between()
	second, inSecond := between()
	const tags = "journal_tags USING (log_index, entry)"
	switch sales := "(" + first + ") t"; rng.IntN(8) {
	case 0:
		return sales, func(s sale) int { return count(inFirst(s)) }
	case 1:
		return "(" + first + " UNION ALL " + second + ") t",
			func(s sale) int { return count(inFirst(s), inSecond(s)) }
	case 2:
		return "(" + first + " UNION " + second + ") t",
			func(s sale) int { return count(inFirst(s) || inSecond(s)) }
	case 3:
		return "(" + sales + " JOIN " + tags + ")",
			func(s sale) int { return count(inFirst(s)) * len(s.tags) }
	case 4:
		return "(" + sales + " LEFT JOIN " + tags + ")",
			func(s sale) int { return count(inFirst(s)) * max(len(s.tags), 1) }
	case 5:
		return "(SELECT t.* FROM " + sales + " JOIN " + tags + " WHERE key = 'order') t",
			func(s sale) int { return count(inFirst(s) && slices.Contains(s.tags, "order")) }
	case 6:
		return "(SELECT DISTINCT t.* FROM " + sales + " JOIN " + tags + ") t",
			func(s sale) int { return count(inFirst(s) && s.tags != nil) }
	default:
		return "(" + sales + " JOIN journal j ON j.reference = t.reference)",
			func(s sale) int { return count(inFirst(s)) }
	}
}

// generateShares gives each seller one to three lines, or every payee all sales, as a join without
// its condition does.
func generateShares(rng *rand.Rand) (all []share) {
	isCrossJoin := rng.IntN(10) == 0
	for _, seller := range sellers {
		percents := oneOf(rng,
			[]int{120}, []int{40}, []int{50, 50}, []int{100, 3}, []int{90, 90}, []int{5, 40, 55})
		if isCrossJoin {
			percents = slices.Repeat([]int{oneOf(rng, 100, 90)}, len(payees))
		}
		order := rng.Perm(len(payees))
		for i, percent := range percents {
			payee := payees[order[i]]
			if !isCrossJoin && rng.IntN(4) == 0 {
				payee = oneOf(rng, payees...)
			}
			all = append(all, share{seller, payee, percent})
		}
	}
	return all
}

// listOf returns the shares as VALUES, or as a file that it writes to path.
func listOf(t *testing.T, rng *rand.Rand, shares []share, path string) string {
	file, rows := "seller,payee,share\n", []string{}
	for _, s := range shares {
		fraction := fmt.Sprintf("%d.%02d", s.percent/100, s.percent%100)
		file += fmt.Sprintf("%s,%s,%s\n", s.seller, s.payee, fraction)
		rows = append(rows, fmt.Sprintf("('%s', '%s', %s)", s.seller, s.payee, fraction))
	}
	if rng.IntN(2) == 0 {
		return "(VALUES " + strings.Join(rows, ", ") + ") v (seller, payee, share)"
	}
	mustSucceed(t, os.WriteFile(path, []byte(file), 0o600))
	return "read_csv('" + path + "') v"
}
