module juno/bench/report

go 1.27.0

require (
	github.com/google/pprof v0.0.0-20261213200306-ca7c90aa472b
	juno v0.0.0
)

replace juno => ../../
