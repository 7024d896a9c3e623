package main

import (
	"os"
	"path/filepath"
	"testing"
)

// edited applies an edit to a package of one file, and returns its new text or the error.
func edited(t *testing.T, text string, apply edit) string {
	const head = "package p; "
	root := t.TempDir()
	t.Setenv("GOROOT", root)
	os.MkdirAll(filepath.Join(root, "src", "p"), 0o700)
	os.WriteFile(filepath.Join(root, "src", "p", "p.go"), []byte(head+text), 0o600)
	s, err := parse("p")
	if err != nil {
		t.Fatal(err)
	}
	if err := apply(s); err != nil {
		return err.Error()
	}
	return s.changedFiles()["p.go"][len(head):]
}

func TestEditsFindTheirPlaceByItsSyntaxOrRefuse(t *testing.T) {
	for _, one := range []struct {
		text   string
		apply  edit
		wanted string
	}{
		{"func f(a,\nb int) {}", begin("f", "g($2)"), "func f(a,\nb int) {g(b);}"},
		{"func f(a int) {}", begin("f", "g($2)"), "f has only 1 parameters"},
		{"/* func f() {} */", begin("f", "g()"), "there is no function f"},
		{"func f() {}; func (*T) f() {}", end("T.f", "g()"), "func f() {}; func (*T) f() {;g()}"},
		{"func f() { return }", end("f", "g()"), "f can return before its end"},
		{`func f() { g ("g()") }`, redirect("f", "g", "h"), `func f() { h ("g()") }`},
		{"func f() { g(); g() }", redirect("f", "g", "h"), "f calls g 2 times, and not once"},
		{"type T struct {\n}", addField("T", "x int"), "type T struct {\nx int}"},
	} {
		if got := edited(t, one.text, one.apply); got != one.wanted {
			t.Errorf("%q gives %q, and not %q", one.text, got, one.wanted)
		}
	}
}
