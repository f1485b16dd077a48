package metamorphic

import (
	"fmt"
	"regexp"
	"strings"
)

// Every text that the limited reader must not see ends in secret. A second run of the script has
// otherSecret in its place, and other amounts on the private accounts.
const secret, otherSecret = "-secret", "-confidential"

// privatePrefix begins the names of the private accounts. They are outside the limited reader's
// scope, have no limits and pay only each other, so their amounts decide no verdict.
const privatePrefix = "private:"

// privatePosting matches a posting of a private account, up to its amount.
var privatePosting = regexp.MustCompile(`(debit|credit) "` + privatePrefix + `[^"]*" `)

func isPrivate(account string) bool { return strings.HasPrefix(account, privatePrefix) }

func privateAccounts(owner string) [2]string {
	return [2]string{privatePrefix + owner + ":from", privatePrefix + owner + ":to"}
}

func privateOpenings() (all []command) {
	for _, owner := range []string{operator, clients[1]} {
		for _, name := range privateAccounts(owner) {
			text := fmt.Sprintf("Open %q owner %q floor none", name, owner)
			all = append(all, opening(text, name, owner, true))
		}
	}
	return all
}

// privatePair returns a debit and a credit of the client's private accounts.
func (d *draw) privatePair(currency string) []posting {
	names, amount := privateAccounts(d.client), d.amount()
	return []posting{
		{balanceKey{names[0], currency}, -amount}, {balanceKey{names[1], currency}, amount},
	}
}

// withSecrets returns a command with the hidden texts and amounts of a configuration.
func (c config) withSecrets(text string) string {
	if c.secret == secret {
		return text
	}
	const leadingDigit = "${0}1"
	return privatePosting.ReplaceAllString(strings.ReplaceAll(text, secret, c.secret), leadingDigit)
}
