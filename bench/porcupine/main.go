// Decides with Porcupine whether the key-value history in a file is linearizable. The file, its reader and the model are
// those of Porcupine's own tests (porcupine_test.go, MIT, Copyright (c) 2017-2025 Anish Athalye), shortened.
package main

import (
	"bufio"
	"fmt"
	"hash/fnv"
	"os"
	"regexp"
	"strconv"

	"github.com/anishathalye/porcupine"
)

const (
	get = iota
	put
	add
)

type input struct {
	op         int
	key, value string
}

var model = porcupine.Model{
	PartitionEvent: func(history []porcupine.Event) [][]porcupine.Event {
		parts := make(map[string][]porcupine.Event)
		keys := make(map[int]string)
		for _, event := range history {
			if event.Kind == porcupine.CallEvent {
				keys[event.Id] = event.Value.(input).key
			}
			key := keys[event.Id]
			parts[key] = append(parts[key], event)
		}
		var all [][]porcupine.Event
		for _, part := range parts {
			all = append(all, part)
		}
		return all
	},
	Init: func() interface{} { return "" },
	Step: func(state, in, out interface{}) (bool, interface{}) {
		call, value := in.(input), state.(string)
		switch call.op {
		case get:
			return out.(string) == value, state
		case put:
			return true, call.value
		default:
			return true, value + call.value
		}
	},
	Hash: func(state interface{}) uint64 {
		hash := fnv.New64a()
		hash.Write([]byte(state.(string)))
		return hash.Sum64()
	},
}

var (
	invokeGet    = regexp.MustCompile(`{:process (\d+), :type :invoke, :f :get, :key "(.*)", :value nil}`)
	invokePut    = regexp.MustCompile(`{:process (\d+), :type :invoke, :f :put, :key "(.*)", :value "(.*)"}`)
	invokeAppend = regexp.MustCompile(`{:process (\d+), :type :invoke, :f :append, :key "(.*)", :value "(.*)"}`)
	returnGet    = regexp.MustCompile(`{:process (\d+), :type :ok, :f :get, :key ".*", :value "(.*)"}`)
	returnPut    = regexp.MustCompile(`{:process (\d+), :type :ok, :f :put, :key ".*", :value ".*"}`)
	returnAppend = regexp.MustCompile(`{:process (\d+), :type :ok, :f :append, :key ".*", :value ".*"}`)
)

func read(name string) []porcupine.Event {
	file, err := os.Open(name)
	if err != nil {
		panic(err)
	}
	defer file.Close()
	var events []porcupine.Event
	inFlight := make(map[int]int)
	calls := 0
	invoke := func(found []string, call input) {
		client, _ := strconv.Atoi(found[1])
		events = append(events, porcupine.Event{ClientId: client, Kind: porcupine.CallEvent, Value: call, Id: calls})
		inFlight[client] = calls
		calls++
	}
	complete := func(client int, value string) {
		events = append(events, porcupine.Event{ClientId: client, Kind: porcupine.ReturnEvent, Value: value, Id: inFlight[client]})
		delete(inFlight, client)
	}
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		line := lines.Text()
		if found := invokeGet.FindStringSubmatch(line); found != nil {
			invoke(found, input{get, found[2], ""})
		} else if found := invokePut.FindStringSubmatch(line); found != nil {
			invoke(found, input{put, found[2], found[3]})
		} else if found := invokeAppend.FindStringSubmatch(line); found != nil {
			invoke(found, input{add, found[2], found[3]})
		} else if found := returnGet.FindStringSubmatch(line); found != nil {
			client, _ := strconv.Atoi(found[1])
			complete(client, found[2])
		} else if found := returnPut.FindStringSubmatch(line); found != nil {
			client, _ := strconv.Atoi(found[1])
			complete(client, "")
		} else if found := returnAppend.FindStringSubmatch(line); found != nil {
			client, _ := strconv.Atoi(found[1])
			complete(client, "")
		} else {
			panic("not understood: " + line)
		}
	}
	for client := range inFlight {
		complete(client, "")
	}
	return events
}

func main() {
	fmt.Println(porcupine.CheckEvents(model, read(os.Args[1])))
}
