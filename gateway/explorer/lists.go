package explorer

import (
	"strconv"

	"juno"
)

// tables is a page that consists of one or more tables.
type tables struct {
	Intro   string
	Tables  []Table
	Further []NavLink // links to further results
}

func buildCurrencies(v *visit) (any, error) {
	t := Table{Caption: "Currencies", Empty: "There is no currency yet.", Stack: true}
	_, err := v.table(&t, listRows*4, "SELECT name AS currency, scale AS decimal_places, "+
		"fixed(supply, name) AS in_circulation, issuer AS account, created_index "+
		"FROM currencies ORDER BY name LIMIT ?", juno.IntegerValue(listRows*4))
	return &tables{Tables: []Table{t}, Intro: "Money is in circulation once an operator has " +
		"issued it. The issuer's account then owes that amount, so all balances of a currency " +
		"add up to zero."}, err
}

// clientLooksBack limits the entries that are searched for the commands of a client.
const clientLooksBack = 5000

func buildKeys(v *visit) (any, error) {
	client := v.values.Get("client")
	keys := Table{Caption: "Keys", Empty: "There is no key of that name.", Stack: true}
	// The list has no next page, so partsMax bounds it.
	_, err := v.table(&keys, partsMax, "SELECT subject AS client, role, key_id, valid_from_index, "+
		"valid_to_index, introduced_by, revoked_by FROM keys WHERE ?1 = '' OR subject = ?1 "+
		"ORDER BY subject, valid_from_index LIMIT ?2", juno.TextValue(client),
		juno.IntegerValue(partsMax))
	if err != nil || client == "" {
		return &tables{
			Intro: "Every command is signed with the key of a client. A key that was replaced " +
				"or revoked stays in this list, with the range of entries in which it was valid.",
			Tables: []Table{keys},
		}, err
	}
	commands := Table{
		Caption: "Commands among the last " + strconv.Itoa(clientLooksBack) + " entries",
		Empty:   "None.", Stack: true,
	}
	from := v.At - min(v.At, clientLooksBack)
	_, err = v.table(&commands, listRows, "SELECT log_index, committed_at, body, "+
		"coalesce(error_code, status) AS status FROM commands WHERE client = ? AND log_index > ? "+
		"ORDER BY log_index DESC LIMIT ?", juno.TextValue(client), juno.IndexValue(from),
		juno.IntegerValue(listRows))
	all := v.Link("/sql", "sql", "SELECT log_index, committed_at, body, status\n"+
		"FROM commands WHERE client = "+quoted(client)+"\nORDER BY log_index DESC LIMIT 100")
	return &tables{
		Tables:  []Table{keys, commands},
		Further: []NavLink{{Title: "All commands of the client, in SQL", Href: all}},
	}, err
}

func buildEvidence(v *visit) (any, error) {
	now := v.present() // a node's evidence is not in the log, so it has no past
	evidence := Table{Caption: "Evidence", Empty: "No node has contradicted itself."}
	_, err := now.table(&evidence, partsMax, "SELECT found_at, node, kind, "+
		"log_index AS about_entry, evidence_id FROM evidence ORDER BY found_at DESC LIMIT ?",
		juno.IntegerValue(partsMax))
	if err != nil {
		return nil, err
	}
	denied := Table{Caption: "Denied commands", Empty: "No command was denied."}
	_, err = now.table(&denied, partsMax, "SELECT at, client, reason, command_hash "+
		"FROM denied ORDER BY at DESC LIMIT ?", juno.IntegerValue(partsMax))
	return &tables{
		Intro: "Evidence is a pair of contradictory messages that one node has signed, which " +
			"proves that node faulty. A denied command was turned away before it reached the " +
			"log. Both lists show what one node has seen since it started.",
		Tables: []Table{evidence, denied},
	}, err
}

// buildVerify builds the page Verify, which needs no query.
func buildVerify(*visit) (any, error) { return nil, nil }
