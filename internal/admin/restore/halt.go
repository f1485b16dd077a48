package restore

import "fmt"

// refuseUnreadHalt fails the restore of a new copy whose archive cannot show a halt. An existing
// copy keeps its new entries, so its update fails only at the end.
func (r *run) refuseUnreadHalt(cause error) error {
	const remedy = "Is it mounted and reachable? If it is lost, add --accept-loss, and run juno " +
		"freeze again if the ledger was halted"
	switch {
	case r.AcceptLoss:
		r.Warn(cause.Error())
	case r.copy == nil:
		return fmt.Errorf("nothing was restored, because %w. %s", cause, remedy)
	default:
		r.haltUnread = fmt.Errorf("%s was updated, but may lack a halt, because %w. %s", r.path,
			cause, remedy)
	}
	return nil
}
