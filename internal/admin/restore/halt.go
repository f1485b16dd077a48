package restore

import "fmt"

// outageAdvice ends a refusal whose cause may be an outage of an archive. It does not name
// --accept-loss, because waiting loses nothing.
const outageAdvice = "Is it mounted and reachable? Try again when it is. For an archive that is " +
	"lost for good, see juno restore --help"

// refuseUnreadHalt fails the restore of a new copy whose archive cannot show a halt. An existing
// copy keeps its new entries, so its update fails only at the end.
func (r *run) refuseUnreadHalt(cause error) error {
	switch {
	case r.AcceptLoss:
		r.Warn(cause.Error())
	case r.copy == nil:
		return fmt.Errorf("nothing was restored, because %w. %s", cause, outageAdvice)
	default:
		r.haltUnread = fmt.Errorf("%s was updated, but may lack a halt, because %w. %s", r.path,
			cause, outageAdvice)
	}
	return nil
}
