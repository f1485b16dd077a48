package service

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/keys/keyfile"
)

// injectedVariable matches what Kubernetes and Docker links define for a service whose name begins
// with "juno": JUNO_SERVICE_HOST, JUNO_GATEWAY_PORT_7180_TCP_ADDR.
var injectedVariable = regexp.MustCompile(
	`_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT(_\d+_(TCP|UDP|SCTP)(_\w+)?)?)$`)

// CheckingEnvironment makes an action warn of environment variables that begin with JUNO_ and that
// Juno does not read. They are not an error, because other programs may use the prefix.
func CheckingEnvironment(action cli.Action) cli.Action {
	return func(ctx context.Context, c cli.Console, words []string) error {
		for _, name := range unknownVariables(os.Environ()) {
			fmt.Fprintf(c.Err, "warning: the environment variable %.80q is ignored; the settings "+
				"are %s\n", name, strings.Join(datadir.SettingVariables(), ", "))
		}
		return action(ctx, c, words)
	}
}

// unknownVariables returns the names in an environment that look like settings and are none.
func unknownVariables(environment []string) (unknown []string) {
	// The systemd units expand JUNO_ARGS.
	known := append(datadir.SettingVariables(), cli.ProfileVariable, "JUNO_ARGS",
		keyfile.PassphraseVariable, keyfile.NewPassphraseVariable)
	for _, pair := range environment {
		name, _, _ := strings.Cut(pair, "=")
		if strings.HasPrefix(strings.ToUpper(name), "JUNO_") && !slices.Contains(known, name) &&
			!injectedVariable.MatchString(name) {
			unknown = append(unknown, name)
		}
	}
	return unknown
}
