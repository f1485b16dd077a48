package gateway

import "juno"

// storageGauges describe damage to a node's files. A scrub is a pass in which the node rereads its
// files to find damage.
var storageGauges = []gauge{
	{
		"juno_damaged", "1 if a file of this node is damaged and not repaired yet.",
		func(r *juno.NodeReport) float64 { return yes(r.Storage.Damage != "") }, false,
	},
	{
		"juno_damage_found_total", "Damaged places found since the start.",
		func(r *juno.NodeReport) float64 { return float64(r.Storage.Found) }, true,
	},
	{
		"juno_damage_repaired_total", "Damaged places repaired since the start.",
		func(r *juno.NodeReport) float64 { return float64(r.Storage.Repaired) }, true,
	},
	{
		"juno_scrub_age_seconds", "Age of the newest complete scrub; -1: none.",
		func(r *juno.NodeReport) float64 { return seconds(r.Storage.ScrubAgeMillis) }, false,
	},
}
