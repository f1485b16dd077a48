package standby

import (
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// The lag must grow without any update, because an update that hangs reports no failure.
func TestLagGrowsUntilAnUpdateSucceeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, registry := NewMetrics(), prometheus.NewRegistry()
		registry.MustRegister(m)
		want := func(want map[string]float64) {
			t.Helper()
			families, err := registry.Gather()
			got := map[string]float64{}
			for _, f := range families {
				got[f.GetName()] = f.GetMetric()[0].GetGauge().GetValue()
			}
			if err != nil || !maps.Equal(got, want) {
				t.Errorf("got %v, %v; want %v", got, err, want)
			}
		}
		<-time.After(time.Hour)
		want(map[string]float64{"juno_standby_lag_seconds": 3600})

		began := time.Now()
		<-time.After(10 * time.Second)
		m.Updated(began, 7, began.Add(-time.Minute))
		<-time.After(5 * time.Second)
		want(map[string]float64{
			"juno_standby_lag_seconds": 15, "juno_standby_index": 7,
			"juno_standby_entry_age_seconds": 75,
		})
	})
}
