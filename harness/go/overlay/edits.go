package main

import (
	"fmt"
	"go/ast"
	"strings"
)

// edit finds its place by the syntax of a package. It adds no line, so stack traces stay true.
type edit func(*source) error

// begin puts a statement at the beginning of a function.
func begin(name, statement string) edit {
	return inFunction(name, func(s *source, function *ast.FuncDecl) error {
		text, count := statement, 0
		for _, field := range function.Type.Params.List {
			for _, parameter := range field.Names {
				count++
				text = strings.ReplaceAll(text, fmt.Sprint("$", count), parameter.Name)
			}
		}
		if strings.Contains(text, "$") {
			return fmt.Errorf("%s has only %d parameters", name, count)
		}
		s.insert(function.Body.Lbrace+1, text+";")
		return nil
	})
}

// end puts a statement at the end of a function that has no return statement.
func end(name, statement string) edit {
	return inFunction(name, func(s *source, function *ast.FuncDecl) error {
		if len(within[*ast.ReturnStmt](function)) > 0 {
			return fmt.Errorf("%s can return before its end", name)
		}
		s.insert(function.Body.Rbrace, ";"+statement)
		return nil
	})
}

// redirect changes the one call of a callee within a function.
func redirect(name, callee, to string) edit {
	return inFunction(name, func(s *source, function *ast.FuncDecl) error {
		count := 0
		for _, call := range within[*ast.CallExpr](function) {
			if called, isNamed := call.Fun.(*ast.Ident); isNamed && called.Name == callee {
				s.replace(called.Pos(), called.End(), to)
				count++
			}
		}
		if count != 1 {
			return fmt.Errorf("%s calls %s %d times, and not once", name, callee, count)
		}
		return nil
	})
}

// importFor adds an import to the file that declares a function.
func importFor(name, imported string) edit {
	return func(s *source) error {
		file, function := s.function(name)
		if function == nil {
			return fmt.Errorf("there is no function %s", name)
		}
		s.insert(file.Name.End(), "; import "+imported)
		return nil
	}
}

// addField gives a struct a last field.
func addField(name, field string) edit {
	return func(s *source) error {
		structure := s.structure(name)
		if structure == nil {
			return fmt.Errorf("there is no struct %s", name)
		}
		s.insert(structure.Fields.Closing, field)
		return nil
	}
}

func inFunction(name string, apply func(*source, *ast.FuncDecl) error) edit {
	return func(s *source) error {
		_, function := s.function(name)
		if function == nil || function.Body == nil {
			return fmt.Errorf("there is no function %s", name)
		}
		return apply(s, function)
	}
}

// within lists the nodes of one kind below a root.
func within[Kind ast.Node](root ast.Node) (found []Kind) {
	ast.Inspect(root, func(node ast.Node) bool {
		if one, isOfKind := node.(Kind); isOfKind {
			found = append(found, one)
		}
		return true
	})
	return found
}
