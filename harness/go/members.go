package node

import (
	"maps"
	"reflect"
)

// Member is a [Node] of a cluster whose members can change, or in which some nodes have no vote.
type Member interface {
	// Members returns the configuration on which the node acts now, or nil if all nodes always
	// vote. It must not change the node.
	Members() *Members
}

// Members lists nodes by their numbers, from 0.
type Members struct {
	// Voters is empty at a node that is outside the cluster and knows no member.
	Voters []int `json:"voters"`
	// Outgoing are the earlier voters of a joint configuration.
	Outgoing []int `json:"outgoing,omitempty"`
	// Learners get the log and have no vote.
	Learners []int `json:"learners,omitempty"`
}

// withMembers adds the members of a node, if it names any, to the further fields of its observation.
func withMembers(observation Observation, node any, lost *losses) Observation {
	member, isMember := node.(Member)
	if !isMember {
		refuseNearMember(node)
		// It may be the method of a library that the node embeds.
		if _, has := reflect.TypeOf(node).MethodByName("Members"); has {
			*lost = append(*lost, "the method Members, which returns no *node.Members")
		}
		return observation
	}
	if members := member.Members(); members != nil {
		// Voters must not be written as null. An empty list that JSON leaves out would count as lost.
		more := map[string]any{"members": Members{
			Voters:   append([]int{}, members.Voters...),
			Outgoing: append([]int(nil), members.Outgoing...),
			Learners: append([]int(nil), members.Learners...),
		}}
		maps.Copy(more, observation.More)
		observation.More = more
	}
	return observation
}

// refuseNearMember takes a node that is no [Member]. If it is meant as one, all nodes would count as voters.
func refuseNearMember(node any) {
	for _, one := range []any{node, reflect.New(reflect.TypeOf(node)).Interface()} {
		switch one.(type) {
		case Member:
			refuse("the method Members belongs to *%T: return a pointer from the function that starts a node", node)
		case interface{ Members() Members }:
			refuse("the method Members must return a *node.Members")
		}
	}
}
