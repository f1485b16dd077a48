package cosign

import (
	"fmt"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/command/describe"
)

// describeConfig returns everything that a membership change does, in several lines.
func describeConfig(cluster juno.ClusterID, before, next *juno.EpochConfig) string {
	text := fmt.Sprintf("%s\n  ledger %s, epoch %d to %d", describe.Differences(before, next),
		cluster, before.Epoch, next.Epoch)
	for _, h := range describe.KeysOnlyIn(before, next) {
		text += fmt.Sprintf("\n  old key of %s: %s", h.Name, enrol.Fingerprint(h.Key))
	}
	for _, h := range describe.KeysOnlyIn(next, before) {
		text += fmt.Sprintf("\n  new key of %s: %s", h.Name, enrol.Fingerprint(h.Key))
	}
	return text
}
