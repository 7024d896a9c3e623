package node

import (
	"slices"
	"strings"
)

// nearestName returns the known name that a wrong one most likely means, or "" if none is near.
func nearestName(wrong string, known []string) (nearest string) {
	least := len(wrong)/4 + 1
	for _, name := range known {
		a, b := strings.ToLower(wrong), strings.ToLower(name)
		edits := editsBetween(a, b)
		if endsWithName(a, b) || endsWithName(b, a) {
			edits = 1
		}
		if edits < least {
			nearest, least = name, edits
		}
	}
	return nearest
}

// endsWithName is true if the long name only adds a path, a package or a type.
func endsWithName(long, short string) bool {
	return strings.HasSuffix(long, "."+short) || strings.HasSuffix(long, "/"+short)
}

// editsBetween counts the bytes that must be added, removed or replaced.
func editsBetween(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		above := slices.Clone(row)
		row[0] = i + 1
		for j := range len(b) {
			replaced := above[j]
			if a[i] != b[j] {
				replaced++
			}
			row[j+1] = min(replaced, above[j+1]+1, row[j]+1)
		}
	}
	return row[len(b)]
}
