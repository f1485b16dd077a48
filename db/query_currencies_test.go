package db

import (
	"fmt"
	"strings"
	"testing"

	"juno/db/sql"
)

const (
	addedWarning    = "amounts in JPY and USD are added up without"
	comparedWarning = "amounts in JPY and USD are compared without"
	rankedWarning   = "amounts in JPY and USD are ranked without"
	equalWarning    = "amounts in JPY and USD are taken as equal without"
)

// twoCurrencies returns a ledger with payments of 100 and 40 USD, and of 100 and 5000 JPY.
func twoCurrencies(t *testing.T, more ...string) *sql.Engine {
	w := newestBookWriter()
	w.text("CreateCurrency JPY 0")
	w.text(`Open "s"`)
	for _, amount := range []string{"100 USD", "40 USD", "100 JPY", "5000 JPY"} {
		w.text(`Post debit "plain" %s, credit "s" %[1]s`, amount)
	}
	for _, text := range more {
		w.text("%s", text)
	}
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	return mustEngine(t, l)
}

// wantDoubts runs each query in some dialects, and wants its warning, or none.
func wantDoubts(t *testing.T, e *sql.Engine, dialects string, cases [][2]string) {
	t.Helper()
	for _, c := range cases {
		for dialect := range strings.FieldsSeq(dialects) {
			text := fmt.Sprintf("SET STATEMENT dialect = '%s' FOR "+
				"WITH paid AS (SELECT * FROM transfers WHERE target = 's'), "+
				"rates (code, rate) AS (VALUES ('USD', 1), ('JPY', 0.01)) SELECT %s", dialect, c[0])
			if got := doubtOf(t, e, text); !strings.Contains(got, c[1]) || c[1] == "" && got != "" {
				t.Errorf("%s: %s: %q, want %q", dialect, c[0], got, c[1])
			}
		}
	}
}

func TestProductsOfTwoCurrenciesWarn(t *testing.T) {
	const product = "amount * log_index"
	wantDoubts(t, twoCurrencies(t), "juno postgres", [][2]string{
		{"sum(" + product + ") FROM transfers", addedWarning},
		{"sum(" + product + ") FROM paid WHERE currency IN ('USD', 'JPY')", addedWarning},
		{"sum(round(amount / 2 * log_index, 2) + 1) OVER () FROM paid", addedWarning},
		{"avg(x) FROM (SELECT " + product + " AS x FROM paid) t", addedWarning},
		{"avg(x) FROM (SELECT DISTINCT " + product + " AS x FROM paid) t", addedWarning},
		{"sum(x) FROM (SELECT sum(" + product + ") x FROM paid GROUP BY currency) t", addedWarning},
		{"sum(x) FROM (SELECT " + product + " x FROM paid UNION SELECT 1) t", addedWarning},
		{"sum(x) FROM (SELECT " + product + " x FROM paid EXCEPT SELECT 1) t", addedWarning},
		{"sum(CASE WHEN target = 's' THEN amount / 100 ELSE 0 END) FROM paid", addedWarning},
		{"sum(coalesce(" + product + ", 0)) FROM paid GROUP BY ROLLUP (currency)", addedWarning},
		{"sum(a.amount * b.log_index) FROM paid a JOIN paid b USING (log_index)", addedWarning},
		{"max(" + product + ") FROM paid", comparedWarning},
		{"1 FROM paid ORDER BY " + product + " DESC LIMIT 1", rankedWarning},

		{"sum(" + product + ") FROM paid GROUP BY currency", ""},
		{"sum(" + product + ") FROM paid WHERE currency = 'USD'", ""},
		{"sum(" + product + ") FILTER (WHERE amount = 40) FROM paid", ""},
		{"sum(" + product + ") OVER (PARTITION BY currency) FROM paid", ""},
		{"min(" + product + ") >= 0, sum(sign(amount)), sum(amount / amount) FROM paid", ""},
		{"sum(amount * rate) FROM paid JOIN rates ON code = currency", ""},
		{"sum(amount * rate) FROM (SELECT * FROM paid, rates WHERE code = currency) t", ""},
		{"sum(amount * (SELECT rate FROM rates WHERE code = currency)) FROM paid", ""},
		{"sum(amount * CASE currency WHEN 'JPY' THEN 0.01 ELSE 1 END) FROM paid", ""},
		{"sum(CASE WHEN currency = 'JPY' THEN amount / 100 ELSE amount * 1.1 END) FROM paid", ""},
		{"sum(x) FROM (SELECT amount / 100 AS x FROM paid WHERE currency = 'JPY' " +
			"UNION ALL SELECT amount * 1.1 FROM paid WHERE currency = 'USD') t", ""},
	})
}

func TestUnpackedAmountsOfTwoCurrenciesWarn(t *testing.T) {
	e := twoCurrencies(t)
	wantDoubts(t, e, "juno postgres", [][2]string{
		{"sum(replace(amount::text, ',', '')::numeric) FROM paid", addedWarning},
		{"sum((jsonb_build_object('a', amount) ->> 'a')::numeric) FROM paid", addedWarning},
		{"sum((ARRAY[amount])[1]) FROM paid", addedWarning},
		{"sum((ROW(op, amount)).f2) FROM paid", addedWarning},
		{"sum(x) FROM unnest(ARRAY(SELECT amount FROM paid)) x", addedWarning},
		{"sum(x) FROM (SELECT array_agg(amount) AS a FROM paid) t, unnest(a) x", addedWarning},
		{"1 FROM paid WHERE amount > ALL (ARRAY(SELECT amount FROM paid))", comparedWarning},

		{"array_agg(amount), jsonb_agg(amount), max(length(amount::text)) FROM paid", ""},
		{"substr(amount::text, 1, 1)::numeric, count(*) FROM paid GROUP BY 1", ""},
		{"sum(x) FROM (SELECT currency, array_agg(amount) AS a FROM paid GROUP BY 1) t, " +
			"unnest(a) x GROUP BY currency", ""},
	})
	wantDoubts(t, e, "juno", [][2]string{
		{"sum(CAST(printf('%s', amount) AS numeric)) FROM paid", addedWarning},
		{"sum(exact(value)) FROM paid, json_each(json_array(amount))", addedWarning},
	})
}

func TestEqualAmountsOfTwoCurrenciesWarn(t *testing.T) {
	const dollars, yen = " FROM paid WHERE currency = 'USD'", " FROM paid WHERE currency = 'JPY'"
	e := twoCurrencies(t)
	wantDoubts(t, e, "juno postgres", [][2]string{
		{"amount, count(*) FROM paid GROUP BY amount HAVING count(*) > 1", equalWarning},
		{"amount, count(*) FROM transfers GROUP BY source, 1", equalWarning},
		{"floor(amount / 50), count(*) FROM paid GROUP BY 1", equalWarning},
		{"amount, count(*) FROM paid GROUP BY ROLLUP (amount)", equalWarning},
		{"count(*) OVER (PARTITION BY target, amount) FROM paid", equalWarning},
		{"DISTINCT amount FROM paid", equalWarning},
		{"count(*) FROM (SELECT DISTINCT target, amount FROM paid) t", equalWarning},
		{"DISTINCT ON (amount) log_index FROM paid ORDER BY amount, log_index", equalWarning},
		{"count(DISTINCT amount) FROM paid", comparedWarning},
		{"amount" + dollars + " UNION SELECT amount" + yen, equalWarning},
		{"amount" + dollars + " INTERSECT SELECT amount" + yen, equalWarning},
		{"amount" + dollars + " EXCEPT SELECT amount" + yen, equalWarning},

		{"amount, count(*) FROM paid GROUP BY amount HAVING count(*) = 1", ""},
		{"amount, count(*) FROM paid GROUP BY amount, currency", ""},
		{"amount, count(*) FROM paid GROUP BY ROLLUP (currency, amount)", ""},
		{"count(*) OVER (PARTITION BY currency, amount) FROM paid", ""},
		{"DISTINCT amount, currency FROM paid", ""},
		{"DISTINCT amount, log_index FROM paid", ""},
		{"count(DISTINCT amount) FROM paid GROUP BY currency", ""},
		{"amount" + dollars + " UNION ALL SELECT amount" + yen, ""},
		{"amount, currency" + dollars + " EXCEPT SELECT amount, currency" + yen, ""},
		{"amount" + dollars + " EXCEPT SELECT amount" + yen + " AND amount > 100", ""},
	})
	wantDoubts(t, e, "juno", [][2]string{
		{"log_index, max(log_index) FROM paid GROUP BY amount", equalWarning},
	})
}

func TestAmountsOfContractsWarn(t *testing.T) {
	e := twoCurrencies(t,
		`(module shop always (defrecord Offer (cur Text) (amt Rat) (price-cur Text) (price Rat))
			(deftable offers Offer)
			(defpub offer! ((id Text) (c Text)) Unit
				(put! offers id (new Offer (cur c) (amt 5) (price-cur "USD") (price 7)))))`,
		`(shop.offer! "a" "USD")`, `(shop.offer! "b" "JPY")`)
	wantDoubts(t, e, "juno postgres", [][2]string{
		{"sum(amt) FROM shop.offers", addedWarning},
		{"1 FROM shop.offers WHERE amt < price", comparedWarning},
		{"sum(price) FROM shop.offers", ""},
		{"sum(amt) FROM shop.offers GROUP BY cur", ""},
	})
}
