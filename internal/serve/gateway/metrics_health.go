package gateway

import (
	"github.com/prometheus/client_golang/prometheus"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/node/health"
)

// writable is not in a list of gauges. Those are computed from the node's report, whereas writable
// is also sent, as 0, if the node gives no report.
var writable = prometheus.NewDesc("juno_writable",
	"1 if a write that is sent here can commit and be executed.", nil, nil)

// voterGauges describe a node's part in the quorum.
var voterGauges = []gauge{
	{
		"juno_is_voter", "1 if the membership lists this node as a voter.",
		func(r *juno.NodeReport) float64 { return yes(r.Voter) }, false,
	},
	{
		"juno_voting", "1 if this node is a voter and signs votes.",
		func(r *juno.NodeReport) float64 { return yes(r.Voter && health.Votes(r)) }, false,
	},
	{
		"juno_failures_tolerated", "How many voters the membership has beyond a quorum.",
		func(r *juno.NodeReport) float64 { return float64(r.Voters - r.Quorum) }, false,
	},
}

// witnessGauges exist for a node that has witnesses. A witness is a third party's process that
// cosigns a head of the log only if it continues the last one that the witness signed.
var witnessGauges = []gauge{
	{
		"juno_cosignature_age_seconds", "Age of the newest cosignature of a witness; -1: none.",
		func(r *juno.NodeReport) float64 { return seconds(r.CosignedAgeMillis) }, false,
	},
	{
		"juno_cosigned_index", "Newest entry that a witness has cosigned.",
		func(r *juno.NodeReport) float64 { return float64(r.Cosigned) }, false,
	},
	{
		"juno_witness_failing", "1 if a witness refused or did not answer the newest request.",
		func(r *juno.NodeReport) float64 { return yes(r.WitnessProblem != "") }, false,
	},
}

// archiveSettingGauges exist for a node for which an archive is configured. An archive is a backup
// of the log, to which the node's archiver uploads in rounds. These gauges exist even before the
// first round, so that an alert can fire for an archiver that never ran.
var archiveSettingGauges = []gauge{
	{
		"juno_archive_configured", "1, because the node has the setting archive.",
		func(*juno.NodeReport) float64 { return 1 }, false,
	},
}

// archiveGauges exist once the node's directory has been archived. They also exist if the ledger
// continues a lost one, its predecessor, that was archived.
var archiveGauges = []gauge{
	{
		"juno_archive_age_seconds", "Age of the newest successful archive round.",
		func(r *juno.NodeReport) float64 { return seconds(r.ArchivedAgeMillis) }, false,
	},
	{
		"juno_archived_index", "Newest entry that this round found in the archive.",
		func(r *juno.NodeReport) float64 { return float64(r.Archived) }, false,
	},
}

// primaryGauges exist for a single node that commits its entries in its archive.
var primaryGauges = []gauge{
	{
		"juno_archive_uploads_total", "Objects that the primary has committed in its archive.",
		func(r *juno.NodeReport) float64 { return float64(r.History.Uploads) }, true,
	},
	{
		"juno_archive_upload_seconds_total", "Time that those uploads have taken.",
		func(r *juno.NodeReport) float64 { return float64(r.History.UploadMicros) / 1e6 }, true,
	},
	{
		"juno_archive_upload_failures_total", "Attempts to upload that have failed.",
		func(r *juno.NodeReport) float64 { return float64(r.History.UploadFailures) }, true,
	},
	{
		"juno_archive_down", "1 while writes stop because an upload fails or hangs.",
		func(r *juno.NodeReport) float64 { return yes(r.Stalled == unfit.ArchiveDown) }, false,
	},
}

// standbyGauges exist for a gateway that follows the entries which a primary commits.
var standbyGauges = []gauge{
	{
		"juno_standby_lag_seconds",
		"Time since the standby last had the whole archive, or since the start if it never had.",
		func(r *juno.NodeReport) float64 { return seconds(r.History.StandbyLagMillis) }, false,
	},
	{
		"juno_standby_unfit", "1 if the standby could not be promoted, as for lack of a key.",
		func(r *juno.NodeReport) float64 { return yes(r.History.StandbyProblem != "") }, false,
	},
}

// seconds converts an age in milliseconds; -1 stands for none in both units.
func seconds(millis int64) float64 {
	if millis < 0 {
		return -1
	}
	return float64(millis) / 1000
}

// measuredSeconds converts microseconds to seconds. It returns -1 for 0, which stands for no
// measurement.
func measuredSeconds(micros int64) float64 {
	if micros <= 0 {
		return -1
	}
	return float64(micros) / 1e6
}
