// Overlay prints the files with which `go build -overlay` lets package node run goroutines, as a JSON
// object from paths below GOROOT/src to texts. It reads them from the Go that has compiled it.
package main

import (
	"embed"
	"encoding/json"
	"fmt"
	"os"
	"path"
)

//go:embed _runtime/*.go
var additions embed.FS

// edits lead the runtime into the files in _runtime. $1 stands for a function's first parameter.
var edits = map[string][]edit{
	"runtime": {
		addField("g", "muchado muchadoG"),
		redirect("newproc", "newproc1", "muchadoNewproc"),
		redirect("newcoro", "newproc1", "muchadoNewproc"),
		begin("runqput", "if muchadoHolds($2) { return }"),
		begin("Gosched", "if muchadoYields() { return }"),
		end("gopark", "muchadoExitIfEnded()"),
		begin("preprintpanics", "if muchadoIsNode() { muchado.onPanic($1.arg) }"),

		redirect("selectgo", "cheaprandn", "muchadoCases(pollorder).place"),
		// Outside nodes too: packages make maps when they start, and the dump lists those with equal keys.
		begin("rand", "if true { return muchadoMapSeed + muchado.firstOfMap }"),
		// The keys of the hash functions come from here, before any package starts.
		begin("bootstrapRand", "if true { return muchadoNext(&muchado.bootstrap) }"),
		// A mutex changes its order once a goroutine has waited for a millisecond.
		begin("internal_sync_nanotime", "if muchadoIsNode() { return 1 }"),

		addField("timer", "isOfMuchado bool"),
		begin("time_runtimeNow", "if muchadoIsNode() { return muchado.now / 1e9, int32(muchado.now % 1e9), 0 }"),
		begin("time_runtimeNano", "if muchadoIsNode() { return muchado.now }"),
		begin("timeSleep", "if muchadoIsNode() { muchado.onSleep($1); return }"),
		begin("newTimer", "if muchadoIsNode() { return muchadoNewTimer($1, $2, $3, $4, $5) }"),
		begin("stopTimer", "if $1.isOfMuchado { return muchadoStopTimer($1) }"),
		begin("resetTimer", "if $1.isOfMuchado { return muchadoResetTimer($1, $2, $3) }"),
	},
	"math/rand": {
		importFor("runtime_rand", `muchado "runtime"`),
		redirect("runtimeSource.Int63", "runtime_rand", "muchado.MuchadoRandom"),
		redirect("runtimeSource.Uint64", "runtime_rand", "muchado.MuchadoRandom"),
	},
	"math/rand/v2": {
		importFor("runtime_rand", `muchado "runtime"`),
		redirect("runtimeSource.Uint64", "runtime_rand", "muchado.MuchadoRandom"),
	},
}

func main() {
	texts, err := overlay()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	json.NewEncoder(os.Stdout).Encode(texts)
}

func overlay() (map[string]string, error) {
	texts := map[string]string{}
	for name, ofPackage := range edits {
		source, err := parse(name)
		if err != nil {
			return nil, err
		}
		for _, apply := range ofPackage {
			if err := apply(source); err != nil {
				return nil, fmt.Errorf("package %s: %w", name, err)
			}
		}
		for file, text := range source.changedFiles() {
			texts[path.Join(name, file)] = text
		}
	}
	files, err := additions.ReadDir("_runtime")
	for _, file := range files {
		text, _ := additions.ReadFile("_runtime/" + file.Name())
		texts["runtime/muchado_"+file.Name()] = string(text)
	}
	return texts, err
}
