package demo

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/contracts"
)

// contract runs a contract on the cluster, and shows what it changed.
func (d *clusterRun) contract(ctx context.Context) error {
	d.say("A contract: 100 dollars are set aside for 001, who takes 30; the rest goes back")
	text, err := contracts.Text("hold")
	if err != nil {
		return err
	}
	outcomes, err := d.shell.Submit(ctx, []string{text}, juno.Single, nil)
	if err == nil {
		err = outcomes[0].Err
	}
	if err == nil && outcomes[0].Result.Status != juno.StatusOK {
		err = errors.New(outcomes[0].Result.Message)
	}
	if err != nil {
		return fmt.Errorf("deploy the contract hold: %w", err)
	}
	d.printf("contracts/hold.hop is deployed, entry %d", outcomes[0].Index)
	err = d.show(ctx, d.shell,
		`(hold.place! "deposit" "000" "001" @2099-01-01 (withdraw! "000" "XXX" 100))`)
	if err != nil {
		return err
	}
	placed := d.ledger.Head().Index
	err = d.show(ctx, d.shell, `(hold.capture! "deposit" 30 (as-owner "001"))`)
	if err != nil {
		return err
	}
	return d.show(ctx, d.shell, fmt.Sprintf("SELECT log_index, name, delta, balance "+
		"FROM accounts_history WHERE log_index BETWEEN %d AND %d ORDER BY 1, 2", placed,
		d.ledger.Head().Index))
}
