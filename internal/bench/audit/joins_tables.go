package audit

import (
	"cmp"
	"fmt"
	"strings"
)

// joinedTable is what the generator of joins knows of a table. @ stands for its alias.
type joinedTable struct {
	name string
	// keys has its columns by what they can be equated with.
	keys       map[string]string
	conditions []string
	shown      []string
}

func withEntryKeys(keys map[string]string) map[string]string {
	keys["index"], keys["number"], keys["date"] = "@.log_index", "@.entry", "@.date"
	keys["text"] = "@.reference"
	return keys
}

var entryConditions = []string{
	"@.log_index BETWEEN 60 AND 110", "@.log_index > 90", "@.date < '2021-09-01'",
	"@.memo LIKE '%1%'", "@.reference LIKE 'r%'", "@.entry = 0", "@.reference IS NULL",
}

var moneyConditions = append([]string{
	"@.amount > 5", "@.amount < 300", "@.currency = 'USD'", "@.currency <> 'USD'",
}, entryConditions...)

var joinedTables = []joinedTable{
	{
		"postings", withEntryKeys(map[string]string{
			"account": "@.account", "currency": "@.currency", "amount": "@.amount",
			"side": "@.side", "memo": "@.memo",
		}),
		append([]string{
			"@.account LIKE 'ex%'", "@.account IN ('plain', 'assets:bank:1')", "@.side = 'D'",
		}, moneyConditions...),
		[]string{"@.side", "@.account", "@.date", "@.op"},
	},
	{
		"transfers", withEntryKeys(map[string]string{
			"account": "@.target", "currency": "@.currency", "amount": "@.amount",
			"memo": "lower(@.memo)",
		}),
		append([]string{"@.source LIKE 'ex%'", "@.target = 'assets:bank:1'"}, moneyConditions...),
		[]string{"@.kind", "@.source", "@.memo"},
	},
	{
		"journal", withEntryKeys(map[string]string{"memo": "@.memo"}),
		append([]string{
			"@.tags LIKE '%c%'", "@.reversed_by IS NOT NULL", "@.reverses IS NOT NULL",
			"@.memo REGEXP '(?i)TRAVEL'", "@.memo REGEXP 'm2'",
		}, entryConditions...),
		[]string{"@.tags", "@.date", "@.reversed_by", "@.reverses", "@.memo"},
	},
	{
		"journal_tags",
		map[string]string{"index": "@.log_index", "number": "@.entry", "text": "@.value"},
		[]string{
			"@.key = 'cc'", "@.key = 'k1'", "@.key = 'disputed'", "@.value LIKE '%1'",
			"@.key = 'cc' AND @.value = 'cc1'", "@.key <> 'cc'",
		},
		[]string{"@.key", "@.value", "@.tagged_index"},
	},
	{
		"accounts",
		map[string]string{"account": "@.name", "currency": "@.currency", "amount": "@.balance"},
		[]string{"@.kind = 'expense'", "@.balance > 0", "@.name LIKE 'a%'"},
		[]string{"@.kind", "@.tags"},
	},
	{
		"pending_postings",
		map[string]string{
			"account": "@.account", "currency": "@.currency", "amount": "@.captured",
			"index": "@.log_index", "side": "@.side",
		},
		[]string{"@.state = 'pending'", "@.account = 'assets:bank:2'", "@.reference > 'hold-0'"},
		[]string{"@.state", "@.reference"},
	},
}

// otherTables have a line each: a table, its keys, and after bars its conditions.
const otherTables = `
accounts_history index=log_index account=name currency amount=delta | @.name LIKE 'assets:%'
accounts_history index=version account=name currency | @.version > 1
accounts_history index=log_index account=name currency amount=balance text=actor | @.delta < 0
account_changes index=log_index account text=new_value number=step | @.field = 'tag/region'
assertions index=log_index account currency amount=asserted date | @.holds
balances('2022-06-30') account currency amount=net_debit | @.kind = 'asset'
commands index=log_index text=client memo=kind number=cost | @.status = 'applied'
currencies currency=name text=name number=scale index=created_index | @.name <> 'EUR'
diffs index=log_index text=item memo=after | @.log_index > 70
entry_references index=log_index text=reference number=reversed_by | @.reference > 'h'
events index=log_index text=name number=op | @.op = 0
unnest(ARRAY[0,1,60,70,NULL,70]) index=value number=value | @.value % 3 = 0
import_links index=log_index account text=reference date | @.entry = 0
imports index=log_index account | @.added > 0
journal index=reverses text=tags->>'invoice' memo=tags->>'cc' date | @.tags IS NOT NULL
journal index=reversed_by text=captures_reference memo=reverses_reference | @.entry = 0
keys index=valid_from_index text=subject memo=role | @.role <> 'node'
log index=log_index number=term text=kind | @.log_index IN (90, 60, 70)
modules index=deployed_index text=name | @.version = 1
operations index=log_index account currency amount number=op | @.amount > 5
pending_changes index=log_index account currency amount=delta text=reference side | @.side = 'D'
pending_entries index=log_index account=source currency amount text=reference memo | @.amount > 5
prices index=log_index currency=base amount=rate date | @.quote = 'USD'
restatements index=log_index account=subject number=step | @.step = 0
settings index=set_index text=name memo=value | @.value <> ''
transfers account=source text=reference | (@.source = 'assets:bank:1' OR @.target = 'assets:bank:0')
trial_balance account currency amount=debit | @.credit = 0
`

func otherTable(line string) *joinedTable {
	parts := strings.Split(line, " | ")
	words := strings.Fields(parts[0])
	t := &joinedTable{name: words[0], keys: map[string]string{}, conditions: parts[1:]}
	for _, word := range words[1:] {
		key, column, _ := strings.Cut(word, "=")
		t.keys[key] = "(@." + cmp.Or(column, key) + ")"
		t.shown = append(t.shown, t.keys[key])
	}
	return t
}

// computedKeys has for each kind of key expressions of it, #. Two of one group can be equated, also
// where their types differ. Some are NULL, and those after ! fail for some rows.
var computedKeys = map[string][][]string{
	"index": {
		{"#", "# + 1", "# * 1.0", "#::float8", "nullif(#, 77)", "# / 2 * 2", "!# + 0 / (# - 80)"},
		{"#::text", "(# + 1)::varchar"},
	},
	"number": {{"#", "# + 0", "coalesce(#, 0)", "#::numeric", "!1 / (1 - #) - 1"}},
	"amount": {
		{"#", "abs(#)", "-#", "# * 1.00", "# / 3 * 3"},
		{"to_jsonb(#)", "to_jsonb(# * 1.0)"},
		{"round(#)", "!#::int", "!#::smallint", "floor(#)::float8"},
	},
	"date": {
		{"#", "# + 1", "#::timestamp", "#::timestamptz"},
		{"date_trunc('month', #)", "date_trunc('quarter', #)::date"},
	},
	"account": textKeys, "text": textKeys, "memo": textKeys, "currency": textKeys[:2],
	"side": textKeys[:1],
}

var textKeys = [][]string{
	{"#", "# || ''", "lower(#)", "#::varchar", "nullif(#, 'assets:bank:1')", "coalesce(#, '')"},
	{"upper(#)", "upper(#)::char(30)"},
	{"!right(#, 1)::int", "substring(# from '[0-9]{1,4}$')::numeric", "length(#)"},
	{"right(#, 2)", "json_extract(json_array(right(#, 2)), '$[0]')", "# COLLATE \"C\""},
}

// JoinedCommands returns commands that fill the tables which books leave empty.
func JoinedCommands() (all []string) {
	for i := range 12 {
		all = append(all, fmt.Sprintf("Price %s EUR %d.5 USD", day(59*i), i%3))
	}
	return append(all,
		`SetAccount "assets:bank:1" tag "region" "7"`,
		`Assert "income:sales:s00" 0 USD on 2020-01-01`,
		`Post ref "7" memo "7" debit "assets:bank:1" 1.5 USD, credit "assets:bank:0" 1.5 USD`,
		`Post debit "assets:bank:1" 1 USD, debit "assets:bank:1" 2 EUR, `+
			`credit "assets:bank:1" 1 USD, credit "assets:bank:0" 2 EUR`,
		`Reverse "7" ref "INV-0000007"`)
}
