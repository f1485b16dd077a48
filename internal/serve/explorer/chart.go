package explorer

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"time"

	"juno"
)

// chartPlace is the placeholder of a chart. The browser fetches the points from
// Href after it has shown the page.
type chartPlace struct {
	Href       string
	Currency   string
	Currencies []NavLink
}

const (
	// periodsMax and periodsMin bound the points of a chart. Each point reads every balance, so a
	// chart has fewer of them where it would read more than chartBalancesMax.
	periodsMax, periodsMin = 48, 4
	chartBalancesMax       = 500_000
	// datesSQL estimates the first and the last accounting date from the oldest and the newest
	// 2,000 journal entries, to avoid a scan of the whole journal.
	datesSQL = "SELECT min(date), max(date) FROM (" +
		"SELECT date FROM (SELECT date FROM journal WHERE log_index > 0 " +
		"ORDER BY log_index LIMIT 2000) a UNION ALL " +
		"SELECT date FROM (SELECT date FROM journal WHERE log_index > 0 " +
		"ORDER BY log_index DESC LIMIT 2000) b) d"

	paramChart = "chart" // the currency of the chart
)

// chartOf returns the placeholder for a report's chart, or nil if currencies is empty. The chart
// shows the currency that the reader chose, or else the first.
func (v *visit) chartOf(report string, f filter, currencies []string) *chartPlace {
	if len(currencies) == 0 {
		return nil
	}
	c := &chartPlace{Currency: currencies[0]}
	if chosen := v.values.Get(paramChart); slices.Contains(currencies, chosen) {
		c.Currency = chosen
	}
	for _, currency := range currencies {
		c.Currencies = append(c.Currencies,
			NavLink{currency, v.here(paramChart, currency), currency == c.Currency})
	}
	c.Href = v.Link("/chart", paramReport, report, paramAccount, f[paramAccount], paramFrom,
		f[paramFrom], paramTo, f[paramTo], paramCurrency, c.Currency)
	return c
}

// plot is the points of a chart.
type plot struct {
	Labels []string `json:"labels"`
	Series []series `json:"series"`
}

// series is one line, or one set of bars. Values are only drawn; the legend shows Texts, which are
// exact.
type series struct {
	Label  string    `json:"label"`
	Bars   bool      `json:"bars"`
	Values []float64 `json:"values"`
	Texts  []string  `json:"texts"`
}

// measure defines a series: the net debit, that is, the debits less the credits, of the accounts of
// some kinds. If kinds is nil, all accounts count. bars draws it as bars instead of a line.
type measure struct {
	label  string
	kinds  []string
	credit bool // with the opposite sign
	bars   bool
}

// measures lists the series of each report's chart.
var measures = map[string][]measure{
	"balance-sheet": {
		{label: "Assets", kinds: []string{"asset"}},
		{label: "Liabilities", kinds: []string{"liability"}, credit: true},
		{label: "Net assets", kinds: []string{"asset", "liability"}},
	},
	"income-statement": {
		{label: "Income", kinds: []string{"income"}, credit: true, bars: true},
		{label: "Expenses", kinds: []string{"expense"}, bars: true},
		{label: "Net income", kinds: []string{"income", "expense"}, credit: true},
	},
	"statement": {{label: "Balance"}},
}

// servePlot responds with the points of a report's chart.
func (v *visit) servePlot(w http.ResponseWriter) error {
	name := v.values.Get(paramReport)
	shown := slices.Clone(measures[name])
	if shown == nil {
		return missing("chart " + juno.Clean(name))
	}
	var r report
	err := r.readForm(v, []string{paramAccount, paramFrom, paramTo, paramCurrency})
	if err != nil {
		return err
	}
	var c conditions
	c.compare("currency =", r.filter[paramCurrency])
	if account := r.filter[paramAccount]; account != "" {
		condition, err := v.posts("account", account)
		if err != nil {
			return err
		}
		c = append(c, condition)
	}
	if name == "statement" {
		sign, err := v.bookSign(r.filter[paramAccount], true)
		if err != nil {
			return err
		}
		// A series is a net debit, so an account whose book balance rises with credits needs the
		// opposite sign.
		shown[0].credit = sign > 0
	}
	periods, err := v.periods(r.filter)
	if err != nil {
		return err
	}
	p, err := v.plot(shown, periods, c, r.filter[paramCurrency])
	if err != nil {
		return err
	}
	return serveJSON(w, p)
}

// plot returns a point for each period: the balances at its end, or for a chart with bars its
// income statement. c selects the accounts, and in is the currency.
func (v *visit) plot(shown []measure, periods []period, c conditions, in string) (*plot, error) {
	p := &plot{Labels: []string{}, Series: make([]series, len(shown))}
	for _, period := range periods {
		amounts, err := v.measure(shown, period, c)
		if err != nil {
			return nil, err
		}
		p.Labels = append(p.Labels, period.label)
		for i, m := range shown {
			text, err := v.money(amounts[i], in)
			if err != nil {
				return nil, err
			}
			value, _ := amounts[i].Rat().Float64()
			s := &p.Series[i]
			*s = series{m.label, m.bars, append(s.Values, value), append(s.Texts, text)}
		}
	}
	return p, nil
}

// measure returns the value of each series in a period.
func (v *visit) measure(shown []measure, p period, c conditions) ([]juno.Amount, error) {
	values := make([]juno.Amount, len(shown))
	args := []juno.Value{juno.TextValue(p.last.Format(time.DateOnly))}
	text := "SELECT kind, sum(net_debit) FROM balances(?)" + c.where() + " GROUP BY kind"
	// Only the chart of the income statement has bars. Its points are sums over a period, and not
	// balances. Income is negated, so that both statements return net debits.
	if shown[0].bars {
		args = append(args, juno.TextValue(p.first.Format(time.DateOnly)))
		text = "SELECT section, sum(iif(section = 'income', -amount, amount)) " +
			"FROM income_statement(?2, ?1)" + c.where() + " GROUP BY section"
	}
	return values, v.scan(text, func(row []juno.Value) error {
		debit, err := amountOf(&row[1])
		for i := 0; i < len(shown) && err == nil; i++ {
			switch m := &shown[i]; {
			case m.kinds != nil && !slices.Contains(m.kinds, row[0].Text):
			case m.credit:
				values[i], err = values[i].Sub(debit)
			default:
				values[i], err = values[i].Add(debit)
			}
		}
		return err
	}, args...)
}

// period is the days of one point of a chart, both included.
type period struct {
	label       string
	first, last time.Time
}

// periods divides the dates of a filter into the periods of a chart. A missing date defaults to the
// first or the last date of the journal, as datesSQL estimates it.
func (v *visit) periods(f filter) ([]period, error) {
	row, err := v.one(datesSQL)
	if err != nil || row == nil {
		return nil, err
	}
	from, errFrom := time.Parse(time.DateOnly, cmp.Or(f[paramFrom], row[0].Text))
	to, errTo := time.Parse(time.DateOnly, cmp.Or(f[paramTo], row[1].Text))
	if errFrom != nil || errTo != nil { // the journal is empty
		return nil, nil
	}
	// Count the balances, but no further than the number at which a chart has only periodsMin
	// points.
	row, err = v.one("SELECT count(*) FROM (SELECT 1 FROM accounts WHERE name > '' LIMIT ?) a",
		juno.IntegerValue(chartBalancesMax/periodsMin))
	if err != nil || row == nil {
		return nil, err
	}
	return divide(from, to, int(min(chartBalancesMax/max(row[0].Integer, 1), periodsMax))), nil
}

// divide splits a range of dates into days, months, quarters or years. It chooses the shortest unit
// that gives no more than most periods. If even years are too many, it returns the last ones.
func divide(from, to time.Time, most int) []period {
	var all []period
	// The numbers are the units in months; 0 stands for days. The periods are collected backwards.
	for _, months := range []int{0, 1, 3, 12} {
		all = all[:0]
		last := to
		for ; !last.Before(from) && len(all) < most; last = last.AddDate(0, 0, -1) {
			p := periodUpTo(last, months)
			if p.first.Before(from) {
				p.first = from
			}
			all, last = append(all, p), p.first
		}
		if last.Before(from) {
			break
		}
	}
	slices.Reverse(all)
	return all
}

// periodUpTo returns the calendar month, quarter or year that contains a day, and ends it on that
// day. months is the length of the period; 0 means the day alone.
func periodUpTo(day time.Time, months int) period {
	if months == 0 {
		return period{day.Format(time.DateOnly), day, day}
	}
	number := (int(day.Month()) - 1) / months
	first := time.Date(day.Year(), time.Month(number*months+1), 1, 0, 0, 0, 0, time.UTC)
	p := period{day.Format("2006"), first, day}
	switch months {
	case 1:
		p.label = day.Format("2006-01")
	case 3:
		p.label += " Q" + strconv.Itoa(number+1)
	}
	return p
}

func serveJSON(w http.ResponseWriter, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(text) // the reader has gone if this fails
	return nil
}
