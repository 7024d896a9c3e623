//go:build muchado_goroutines

package node

import "runtime"

func init() {
	patched = runtime.Muchado{}
}
