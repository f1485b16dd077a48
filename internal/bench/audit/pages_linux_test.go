package audit

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"juno/internal/bench/stats"
)

// slowestPages is how many pages are measured repeatedly.
const slowestPages = 3

// page is an address of the web UI, and PostgreSQL's query for its main content. The page must show
// the first value of that query.
type page struct{ path, query string }

const (
	year   = "from=2022-01-01&to=2022-12-31"
	inYear = "p.date BETWEEN '2022-01-01' AND '2022-12-31'"
	signed = "CASE p.side WHEN 'D' THEN p.amount ELSE -p.amount END"
	joined = " FROM postings p JOIN accounts a ON a.name = p.account AND a.currency = p.currency "
	ofBank = "p.account >= 'assets:bank:' AND p.account < 'assets:bank;'"
	tagged = "EXISTS (SELECT FROM journal_tags g WHERE g.log_index = j.log_index AND " +
		"g.entry = j.entry AND "
)

// journalOf selects the newest entries that meet a condition, with their postings.
func journalOf(condition, order string) string {
	order += "j.log_index DESC, j.entry DESC"
	return "SELECT j.reference, j.date, j.memo, j.tags, p.account, p.side, p.amount FROM " +
		"(SELECT * FROM journal j WHERE " + condition + " ORDER BY " + order + " LIMIT 50) j " +
		"JOIN postings p USING (log_index, entry) ORDER BY " + order
}

// posting is the condition that the entry j has such a posting.
func posting(condition string) string {
	return "EXISTS (SELECT FROM postings p WHERE p.log_index = j.log_index AND " +
		"p.entry = j.entry AND " + condition + ")"
}

// postingsOf selects the newest postings that meet a condition. PostgreSQL has no transfers.
func postingsOf(condition string) string {
	return "SELECT memo, date, account, amount FROM postings p WHERE " + condition +
		" ORDER BY log_index DESC, op DESC LIMIT 50"
}

// sumsOf selects the sums of accounts, the greatest credit in dollars first.
func sumsOf(condition, period string) string {
	return "SELECT abs(sum(" + signed + ")), p.account, p.currency" + period + joined + "WHERE " +
		condition + " GROUP BY p.account, p.currency" + period +
		" ORDER BY p.currency DESC, sum(" + signed + ") LIMIT 100"
}

// statementOf selects the first postings of the year with their balances, and the year's totals.
func statementOf(accounts string) string {
	return "SELECT memo, date, amount, sum(" + signed + ") OVER (PARTITION BY currency " +
		"ORDER BY date, log_index, op) + (SELECT sum(" + signed + ") FROM postings p WHERE " +
		accounts + " AND p.date < '2022-01-01'), sum(amount) OVER (PARTITION BY currency, side) " +
		"FROM postings p WHERE " + accounts + " AND " + inYear +
		" ORDER BY currency, date, log_index, op LIMIT 100"
}

// chartOf selects the monthly sums of some accounts in dollars. A chart has periods of its own, so
// no value is compared.
func chartOf(condition string) string {
	return "SELECT NULL, a.kind, date_trunc('month', p.date::timestamp), sum(" + signed + ")" +
		joined + "WHERE p.currency = 'USD' AND " + condition + " GROUP BY 2, 3"
}

const (
	balanceKinds = "a.kind IN ('asset', 'liability')"
	resultKinds  = "a.kind IN ('income', 'expense')"
	newest       = "SELECT log_index, client FROM commands ORDER BY 1 DESC LIMIT 50"
	chart        = "/chart?currency=USD&" + year + "&report="
)

// pages are those that read the books, each with the filters that no index answers.
var pages = []page{
	{"/", newest},
	{"/entries", newest},
	{"/entries/500", "SELECT memo, account, amount FROM postings WHERE log_index = 500"},
	{"/accounts", "SELECT name, currency, balance FROM accounts ORDER BY 1, 2 LIMIT 50"},
	{"/account?name=assets:bank:0", postingsOf("account = 'assets:bank:0'")},
	{"/currencies", "SELECT currency, sum(abs(balance)) FROM accounts GROUP BY 1"},
	{"/tree", "SELECT abs(balance), name FROM accounts ORDER BY currency DESC, balance LIMIT 100"},
	{"/transfers", postingsOf("true")},
	{"/transfers?min=12001", postingsOf("amount >= 12001")},
	{"/transfers?text=nowhere", postingsOf("memo ILIKE '%nowhere%'")},
	{"/transfers?account=expenses", postingsOf("account >= 'expenses:' AND account < 'expenses;'")},
	{"/journal", journalOf("true", "")},
	{"/journal?order=date", journalOf("true", "j.date DESC, ")},
	{"/journal?from=2021-03-01&to=2021-03-31", journalOf(
		"j.date BETWEEN '2021-03-01' AND '2021-03-31'", "")},
	{"/journal?account=assets:bank", journalOf(posting(ofBank), "")},
	{"/journal?min=12001", journalOf(posting("p.amount >= 12001"), "")},
	{"/journal?tag=cc=cc3", journalOf(tagged+"g.key = 'cc' AND g.value = 'cc3')", "")},
	{"/journal?text=nowhere", journalOf(
		"j.memo ILIKE '%nowhere%' OR j.tags ILIKE '%nowhere%'", "")},
	{"/statement?account=assets:bank:0&" + year, statementOf("p.account = 'assets:bank:0'")},
	{"/statement?account=assets:bank&" + year, statementOf(ofBank)},
	{"/trial-balance", sumsOf("true", "")},
	{"/trial-balance?" + year, sumsOf("p.date <= '2022-12-31'", "")},
	{"/balance-sheet?to=2022-06-30", sumsOf(balanceKinds+" AND p.date <= '2022-06-30'", "")},
	{"/income-statement?" + year, sumsOf(resultKinds+" AND "+inYear, "")},
	{"/income-statement?by=month&" + year, sumsOf(resultKinds+" AND "+inYear,
		", date_trunc('month', p.date::timestamp)")},
	{chart + "balance-sheet", chartOf(balanceKinds)},
	{chart + "income-statement", chartOf(resultKinds + " AND " + inYear)},
	{chart + "statement&account=assets:bank", chartOf(ofBank)},
}

// BenchmarkPages loads every page once from juno gateway. It then measures the elapsed time of the
// slowest ones, in turns with PostgreSQL's queries for them. With -baseline it compares the CPU
// time of every page with that release. Last, it saves files of a year of postings and transfers.
func BenchmarkPages(b *testing.B) {
	dir, peer := loadBoth(b)
	var old *gateway
	if *baseline != "" {
		old = serve(b, *baseline, baselineCopy(b, dir))
	}
	g := serve(b, ownProgram(b), dir)
	var loaded []page
	first := map[page]time.Duration{}
	for _, p := range pages {
		ours, theirs, err := p.measure(b, g, peer)
		fmt.Printf("%9.1f ms %9.1f ms  %s\n", ours.Seconds()*1e3, theirs.Seconds()*1e3, p.path)
		if err != nil {
			b.Errorf("%s: %v", p.path, err)
			continue
		}
		loaded, first[p] = append(loaded, p), ours
	}
	var results stats.Results
	results.Add("juno/failed", "pages", float64(len(pages)-len(loaded)))
	results.Add("juno/pages", "pages", float64(len(pages)))
	slices.SortFunc(loaded, func(x, y page) int { return cmp.Compare(first[y], first[x]) })
	for range *rounds {
		for i, p := range loaded[:min(slowestPages, len(loaded))] {
			ours, theirs, err := p.measure(b, g, peer)
			if err != nil {
				b.Errorf("%s: %v", p.path, err)
				results[0].Samples[0]++
			}
			results.Add(fmt.Sprint("juno/", i+1), "s", ours.Seconds()).Note = p.path
			results.Add(fmt.Sprint("postgres/", i+1), "s", theirs.Seconds())
		}
	}
	if old != nil {
		g.comparePages(old, &results)
	}
	g.saveFiles(&results)
	save(b, results, peer)
}

// furtherPages have no query in PostgreSQL, and are only compared with the baseline.
var furtherPages = strings.Fields(`/pending /pending?state=all /journal?reference=none
	/journal?from=2021-03-01&to=2021-03-01 /balance-sheet?by=quarter /keys /imports /prices /sql
	/find?q=c000001 /open-items?account=assets:bank:0&to=2021-01-05`)

// comparePages adds the CPU time of each page over the baseline's. The two gateways take turns, and
// the least time of each counts.
func (g *gateway) comparePages(old *gateway, results *stats.Results) {
	paths := slices.Clone(furtherPages)
	for _, p := range pages {
		paths = append(paths, p.path)
	}
	var worst float64
	var worstPath string
	for _, path := range slices.DeleteFunc(paths, func(path string) bool {
		return !regexp.MustCompile(*only).MatchString(path)
	}) {
		ours, theirs := g.cpuOf(path), old.cpuOf(path)
		for range *rounds {
			ours, theirs = min(ours, g.cpuOf(path)), min(theirs, old.cpuOf(path))
		}
		fmt.Printf("%9.2f ms %9.2f ms %6.2f  %s\n", ours*1e3, theirs*1e3, ours/theirs, path)
		results.Add("juno/baseline", "×", ours/theirs)
		if ours/theirs > worst {
			worst, worstPath = ours/theirs, path
		}
	}
	results.Add("juno/baseline-worst", "×", worst).Note = worstPath
}

// cpuOf returns the CPU seconds of a page. It loads a quick page repeatedly, so that the garbage
// collections are counted too.
func (g *gateway) cpuOf(path string) float64 {
	const loadsMax, enough = 20, 50 * time.Millisecond
	before, start, loads := g.cpuTime(), time.Now(), 0
	for ; loads < loadsMax && time.Since(start) < enough; loads++ {
		_, err := g.get(path)
		must(g.b, err)
	}
	return (g.cpuTime() - before).Seconds() / float64(loads)
}

// saveFiles downloads the largest files from a gateway with the default budget of memory, which
// would refuse or cut off a file that does not fit. It adds their rows and their CPU time.
func (g *gateway) saveFiles(results *stats.Results) {
	for _, path := range []string{"/journal?", "/transfers?", "/statement?account=assets&"} {
		path += year + "&format="
		for _, format := range []string{"csv", "xlsx"} {
			before := g.cpuTime()
			file, err := g.get(path + format)
			must(g.b, err)
			took := (g.cpuTime() - before).Seconds()
			results.Add("juno/"+format, "s", took).Note = path + format
			fmt.Printf("%9.2f s %9d bytes  %s\n", took, len(file), path+format)
			if format == "csv" {
				rows := strings.Count(file, "\n")
				results.Add("juno/rows", "rows", float64(rows))
				fmt.Printf("%21d rows\n", rows)
			}
		}
	}
}

// get returns a page, or the error that it shows.
func (g *gateway) get(path string) (string, error) {
	request, err := http.NewRequest(http.MethodGet, "http://"+g.address+path, nil)
	must(g.b, err)
	request.Header.Set("Authorization", "Bearer "+g.token)
	answer, err := http.DefaultClient.Do(request)
	must(g.b, err)
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	switch refusal := alert.FindSubmatch(body); {
	case answer.StatusCode != http.StatusOK:
		err = fmt.Errorf("status %s", answer.Status)
	case refusal != nil:
		err = fmt.Errorf("%s", refusal[1])
	}
	return string(body), err
}

// alert is how a page with the status 200 says that a query was refused.
var alert = regexp.MustCompile(`role="alert"><p><strong>([^<]*)`)

// measure returns the times of a page and of its query, and why the page is wrong.
func (p page) measure(b *testing.B, g *gateway, peer engine) (_, _ time.Duration, _ error) {
	start := time.Now()
	rows, err := peer.rows(p.query)
	if !timedOut(err) {
		must(b, err)
	}
	theirs := time.Since(start)
	start = time.Now()
	body, err := g.get(p.path)
	ours := time.Since(start)
	text := strings.NewReplacer(",", "", "<wbr>", "").Replace(body)
	if err == nil && len(rows) > 0 && !strings.Contains(text, rows[0][0]) {
		err = fmt.Errorf("it does not show %s", rows[0][0])
	}
	return ours, theirs, err
}
