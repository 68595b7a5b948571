package main

import (
	"archive/zip"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// writeRoutes writes the HTTP routes and gRPC requests that the modules in a folder declare, one a line.
func writeRoutes(modules, file string) error {
	classes, err := handlerClasses(modules)
	if err != nil {
		return err
	}

	listing, err := exec.Command("javap", append([]string{"-v"}, classes...)...).Output()
	if err != nil {
		return fmt.Errorf("run javap: %w", err)
	}

	var routes []string
	for class := range strings.SplitSeq(string(listing), "\nClassfile ") {
		routes = append(routes, routesOf(class)...)
	}
	slices.Sort(routes)
	return os.WriteFile(file, []byte(strings.Join(slices.Compact(routes), "\n")+"\n"), 0o644)
}

// handlerClasses returns the paths or URLs of all controllers and gRPC handlers.
func handlerClasses(modules string) (classes []string, err error) {
	files, err := os.ReadDir(modules)
	if err != nil {
		return nil, err
	}

	for _, file := range files {
		path := filepath.Join(modules, file.Name())
		if filepath.Ext(path) == ".class" {
			classes = append(classes, path)
			continue
		}

		jar, err := zip.OpenReader(path)
		if err != nil {
			return nil, err
		}
		for _, entry := range jar.File {
			if handler.MatchString(strings.TrimSuffix(entry.Name, ".class")) {
				classes = append(classes, "jar:file:"+path+"!/"+entry.Name)
			}
		}
		jar.Close()
	}
	return classes, nil
}

// The patterns are for the output of "javap -v" since Java 11.
var (
	grpcRequest  = regexp.MustCompile(`(?m)^public class .* extends \S+RequestHandler<[\w.]+\.(\w+),`)
	mapping      = regexp.MustCompile(`(?ms)^ +org\.springframework\.web\.bind\.annotation\.(\w+)Mapping(\(.*?^ +\))?$`)
	mappedPaths  = regexp.MustCompile(`(?:value|path)=\["(.*)"\]`)
	mappedMethod = regexp.MustCompile(`RequestMethod;\.(\w+)`)
	pathVariable = regexp.MustCompile(`\{.*`)
)

// routesOf reads the listing of one class.
func routesOf(class string) (routes []string) {
	if request := grpcRequest.FindStringSubmatch(class); request != nil {
		return request[1:]
	}

	// The annotations of the class follow its methods.
	methods, annotations, _ := strings.Cut(class, "\n}\n")
	for _, prefix := range pathsOf(mapping.FindString(annotations)) {
		for _, found := range mapping.FindAllStringSubmatch(methods, -1) {
			for _, path := range pathsOf(found[0]) {
				route := httpMethodOf(found[1], found[0]) + " " + filepath.ToSlash(filepath.Join("/", prefix, path))
				routes = append(routes, pathVariable.ReplaceAllString(route, "*"))
			}
		}
	}
	return routes
}

func pathsOf(annotation string) []string {
	found := mappedPaths.FindStringSubmatch(annotation)
	if found == nil {
		return []string{""}
	}
	return strings.Split(found[1], `","`)
}

// httpMethodOf returns ANY for a RequestMapping that names no method.
func httpMethodOf(kind, annotation string) string {
	named := mappedMethod.FindStringSubmatch(annotation)
	switch {
	case kind != "Request":
		return strings.ToUpper(kind)
	case named != nil:
		return named[1]
	}
	return "ANY"
}
