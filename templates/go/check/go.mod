// The harness is a module of its own, so that users of the library do not need Muchado.
module example.com/replog/check

go 1.27.0

require (
	example.com/replog v0.0.0
	muchado/node v0.0.0
)

replace example.com/replog => ../

replace muchado/node => ../../../harness/go
