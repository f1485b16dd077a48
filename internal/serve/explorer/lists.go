package explorer

import (
	"encoding/json"
	"strconv"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/node/health"
	"juno/internal/query"
)

// tables is a page that consists of one or more tables.
type tables struct {
	Intro   string
	Tables  []Table
	Further []NavLink // links to further results
}

// usedCurrency leaves out the built-in currency XXX, which every ledger has, while none of it is in
// circulation.
const usedCurrency = "(name <> 'XXX' OR supply <> 0)"

func buildCurrencies(v *visit) (any, error) {
	t := Table{Caption: "Currencies", Empty: "There is no currency yet.", Stack: true}
	err := v.paged(&t, partsMax, "SELECT name AS currency, scale AS decimal_places, "+
		"fixed(supply, name) AS in_circulation, issuer AS account, created_index "+
		"FROM currencies WHERE "+usedCurrency+" ORDER BY name")
	return &tables{Tables: []Table{t}, Intro: "Money is in circulation once an operator has " +
		"issued it. The issuer's account then owes that amount, so all balances of a currency " +
		"add up to zero."}, err
}

// clientLooksBack limits the entries that are searched for the commands of a client.
const clientLooksBack = 5000

func buildKeys(v *visit) (any, error) {
	client := v.values.Get("client")
	keys := Table{Caption: "Keys", Stack: true}
	err := v.paged(&keys, partsMax, "SELECT subject AS client, role, key_id, valid_from_index, "+
		"valid_to_index, introduced_by, revoked_by FROM keys WHERE ?1 = '' OR subject = ?1 "+
		"ORDER BY subject, valid_from_index, key_id", juno.TextValue(client))
	if err == nil && client != "" && keys.Rows == nil && keys.Newer == "" {
		err = v.absent("client "+oneLine(client), scope.From(v.ctx).Client() == client)
	}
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
	// The column cosigners is a JSON array that is encoded in the same way.
	name, _ := json.Marshal(client) // a string cannot fail
	signed := "(client = " + quoted(client) + " OR instr(cosigners, " + quoted(string(name)) +
		") > 0)"
	err = v.paged(&commands, listRows, "SELECT log_index, committed_at, client AS signer, "+
		"cosigners, body, "+statusSQL+" AS status FROM commands c WHERE "+signed+
		" AND log_index > ? ORDER BY log_index DESC", juno.IndexValue(from))
	all := v.Link("/sql", "sql", "SELECT log_index, committed_at, client, cosigners, body, "+
		"status\nFROM commands WHERE "+signed+"\nORDER BY log_index DESC")
	return &tables{
		Tables:  []Table{keys, commands},
		Further: []NavLink{{Title: "All commands of the client, in SQL", Href: all}},
	}, err
}

func buildEvidence(v *visit) (any, error) {
	// These lists are not in the log, so they are read in the present. The links to their other
	// pages still keep the reader's point in time.
	read := func(t *Table, text string) error {
		more, err := v.present().table(t, v.size(partsMax), text+v.limit(t, partsMax))
		if query.StateOf(err) == health.StateUnrecorded {
			t.Empty = "This copy of the ledger cannot show whether there is any. Each node keeps " +
				"this list for itself, so ask the ledger's operator."
			return nil
		}
		v.linkPages(t, v.size(partsMax), more)
		return err
	}
	evidence := Table{Caption: "Evidence", Empty: "No node has contradicted itself."}
	err := read(&evidence, "SELECT found_at, node, kind, "+
		"log_index AS about_entry, evidence_id FROM evidence ORDER BY found_at DESC")
	if err != nil {
		return nil, err
	}
	denied := Table{Caption: "Denied commands", Empty: "No command was denied."}
	err = read(&denied, "SELECT at, client, reason, command_hash FROM denied ORDER BY at DESC")
	return &tables{
		Intro: "Evidence is a pair of contradictory messages that one node has signed, which " +
			"proves that node faulty. A denied command was turned away before it reached the " +
			"log. Both lists show what one node has recorded up to now, and it keeps only the " +
			"newest denied commands.",
		Tables: []Table{evidence, denied},
	}, err
}

// buildVerify builds the page Verify, which needs no query.
func buildVerify(*visit) (any, error) { return nil, nil }
