package handover

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/test/testenv"
)

// Each case comes between the packages of 2020 and 2021. The net income of 2020 was 1000 EUR.
func TestChangedResults(t *testing.T) {
	testenv.Slow(t)
	const date, unsure = " date 2020-12-31 ", "cannot tell"
	const untagged = `Post ref "u"` + date + `debit "sales" 9 EUR, credit "capital" 9 EUR`
	for _, c := range []struct {
		texts []string
		// now is the ledger's figure, and alone what the packages say if they cannot give it.
		now, alone string
	}{
		{[]string{sale("date 2021-01-01", 5)}, "", ""},
		{[]string{sale(date, 5), sale("date 2020-01-01", 2)}, "1007", ""},
		{[]string{sale(`ref "x"`+date, 5), `Reverse "x"` + date}, "", ""},
		{[]string{`Reverse "s"` + date + "amount 400 EUR"}, "600", ""},
		{[]string{"Post" + date + `debit "bank" 8 EUR, credit "loan" 8 EUR`}, "", ""},
		{[]string{`SetAccount "loan" kind income`}, "1030", ""},
		{[]string{`SetAccount "sales" kind liability`, sale(date, 5)}, "0", ""},
		{[]string{"Post" + date + closeSales}, "", ""},
		{[]string{`Reverse "c"` + date}, "", ""},
		{[]string{`Post ref "x"` + date + closeSales, `Reverse "x"` + date}, "", ""},
		{[]string{untagged}, "991", ""},
		{[]string{untagged, `Tag "u" "closing" "y"`}, "", ""},
		{[]string{`Reverse "g"` + date}, "997", unsure},
		{[]string{"CloseBooks 2020-12-31", `Tag "c" "closing" ""`}, "900", unsure},
		{[]string{`Tag "c" "closing" ""`}, "900", "not checked: whether a later closing tag"},
	} {
		t.Run(strings.Join(c.texts, ";"), func(t *testing.T) {
			l := newLedger(t)
			submit(t, l, companyYears[0][0][0], companyYears[0][0][3], sale(`ref "s"`+date, 997),
				`Post ref "c"`+date+closeSales,
				"Post"+date+`debit "bank" 30 EUR, credit "loan" 30 EUR`,
				`Group ref "g" { `+sale(date, 3)+"; Post"+date+closeSales+" }")
			paths := []string{t.TempDir(), t.TempDir()}
			first := must(Write(t.Context(), l, paths[0], Options{Period: year}))
			submit(t, l, c.texts...)
			second := must(Write(t.Context(), l, paths[1],
				Options{Period: Period{From: 2021_01_01, To: 2021_12_31}, After: first}))
			want := "[] []"
			if c.now != "" {
				want = "[net income of 2020-01-01 to 2020-12-31 was 1000 EUR and is now " + c.now +
					" EUR] []"
			}
			alone := must(VerifyChain(t.Context(), paths, Checks{}))
			reports := map[string]*Report{
				"written":  second,
				"compared": must(VerifyChain(t.Context(), paths, Checks{Against: l}))[0],
			}
			if c.alone == "" {
				reports["alone"] = alone[0]
			} else if len(alone[0].Changed) > 0 || !strings.Contains(alone.String(), c.alone) {
				t.Errorf("want %q and no figure:\n%s", c.alone, alone)
			}
			for how, r := range reports {
				if got := fmt.Sprint(r.Changed, r.alerts); got != want {
					t.Errorf("%s: got %s, want %s", how, got, want)
				}
			}
		})
	}
}

// There is a currency for each pair of a result and a later change: none, a profit or a loss.
func TestChangedResultsInEachCurrency(t *testing.T) {
	testenv.Slow(t)
	posts := func(currency string, net int) []string {
		const post = `Post date 2020-12-31 debit %q 5 %s, credit %q 5 %[2]s`
		return map[int][]string{
			5:  {fmt.Sprintf(post, "bank", currency, "sales")},
			-5: {fmt.Sprintf(post, "sales", currency, "bank")},
		}[net]
	}
	l, nets := newLedger(t), []int{0, 5, -5}
	submit(t, l, companyYears[0][0][3])
	var backdated, want []string
	for i := range len(nets) * len(nets) {
		currency, was, change := fmt.Sprintf("XA%c", 'A'+i), nets[i/len(nets)], nets[i%len(nets)]
		submit(t, l, "CreateCurrency "+currency+" 2")
		if was != 0 {
			submit(t, l, posts(currency, was)...)
		}
		if change != 0 {
			backdated = append(backdated, posts(currency, change)...)
			want = append(want, fmt.Sprintf("net income of 2020-01-01 to 2020-12-31 was %d %s "+
				"and is now %d %[2]s", was, currency, was+change))
		}
	}
	paths := []string{t.TempDir(), t.TempDir()}
	first := must(Write(t.Context(), l, paths[0], Options{Period: year}))
	submit(t, l, backdated...)
	second := must(Write(t.Context(), l, paths[1],
		Options{Period: Period{From: 2021_01_01, To: 2021_12_31}, After: first}))
	for how, r := range map[string]*Report{
		"written":  second,
		"alone":    must(VerifyChain(t.Context(), paths, Checks{}))[0],
		"compared": must(VerifyChain(t.Context(), paths, Checks{Against: l}))[0],
	} {
		if got, want := fmt.Sprint(r.Changed), fmt.Sprint(want); got != want {
			t.Errorf("%s: got %s, want %s", how, got, want)
		}
	}
}

func TestPackagesDoNotTrustAPayersClosingTag(t *testing.T) {
	testenv.Slow(t)
	for client, unsure := range map[string]bool{"bank": false, "ann": true} {
		path := filepath.Join(t.TempDir(), "books")
		must(datadir.Create(path, datadir.Options{Clients: []string{"bank", "ann"}}))
		l := openLedger(t, path)
		submit(t, l, companyYears[0][0][0], companyYears[0][0][3],
			`Open "own" kind equity owner "`+client+`" floor none`)
		paths := []string{t.TempDir(), t.TempDir()}
		first := must(Write(t.Context(), l, paths[0], Options{Period: year}))
		text := `Post date 2020-12-31 tag "closing" "y" debit "own" 9 EUR, credit "sales" 9 EUR`
		must(must(l.Client(client)).SubmitEach(t.Context(), []string{text}, juno.Single, nil))
		must(Write(t.Context(), l, paths[1],
			Options{Period: Period{From: 2021_01_01, To: 2021_12_31}, After: first}))
		alone := must(VerifyChain(t.Context(), paths, Checks{})).String()
		if strings.Contains(alone, "cannot tell") != unsure {
			t.Errorf("%s:\n%s", client, alone)
		}
	}
}
