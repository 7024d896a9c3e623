package main

import (
	"cmp"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
)

// source is a package of the standard library, with the changes that are to be made to it.
type source struct {
	places *token.FileSet
	files  []*ast.File
	// texts has the files by name.
	texts   map[string]string
	changes []change
}

type change struct {
	from, to token.Pos
	text     string
}

func parse(name string) (*source, error) {
	found, err := build.ImportDir(filepath.Join(os.Getenv("GOROOT"), "src", name), 0)
	if err != nil {
		return nil, err
	}
	s := &source{places: token.NewFileSet(), texts: map[string]string{}}
	for _, name := range found.GoFiles {
		text, err := os.ReadFile(filepath.Join(found.Dir, name))
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(s.places, name, text, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		s.files, s.texts[name] = append(s.files, file), string(text)
	}
	return s, nil
}

// function finds a declaration by a name such as "rand" or "runtimeSource.Uint64".
func (s *source) function(name string) (*ast.File, *ast.FuncDecl) {
	for _, file := range s.files {
		for _, declaration := range file.Decls {
			if function, isFunction := declaration.(*ast.FuncDecl); isFunction && nameOf(function) == name {
				return file, function
			}
		}
	}
	return nil, nil
}

func nameOf(function *ast.FuncDecl) string {
	if function.Recv == nil {
		return function.Name.Name
	}
	receiver := within[*ast.Ident](function.Recv.List[0].Type)[0]
	return receiver.Name + "." + function.Name.Name
}

func (s *source) structure(name string) *ast.StructType {
	for _, file := range s.files {
		for _, declared := range within[*ast.TypeSpec](file) {
			if structure, isStruct := declared.Type.(*ast.StructType); isStruct && declared.Name.Name == name {
				return structure
			}
		}
	}
	return nil
}

func (s *source) insert(at token.Pos, text string) {
	s.replace(at, at, text)
}

func (s *source) replace(from, to token.Pos, text string) {
	s.changes = append(s.changes, change{from, to, text})
}

// changedFiles returns the new texts by name.
func (s *source) changedFiles() map[string]string {
	// From the last to the first, so that no change moves the place of another.
	slices.SortFunc(s.changes, func(a, b change) int { return cmp.Compare(b.from, a.from) })
	changed := map[string]string{}
	for _, one := range s.changes {
		file := s.places.File(one.from)
		text := cmp.Or(changed[file.Name()], s.texts[file.Name()])
		changed[file.Name()] = text[:file.Offset(one.from)] + one.text + text[file.Offset(one.to):]
	}
	return changed
}
