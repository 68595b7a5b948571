// Command protogen runs a plugin of protoc on a file in the working directory:
//
//	protogen PLUGIN FILE.proto DIRECTORY
//
// It uses the compiler of buf as a library, because buf itself takes minutes to build.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/bufbuild/protocompile"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/pluginpb"

	"github.com/nacos-tck/nacos-tck/tools/host"
)

func main() { host.Main(run) }

func run(ctx context.Context, args []string, out io.Writer) int {
	if len(args) != 3 {
		fmt.Fprintln(out, "usage: protogen PLUGIN FILE.proto DIRECTORY")
		return 64
	}
	if err := generate(ctx, args[0], args[1], args[2]); err != nil {
		fmt.Fprintln(out, "protogen:", err)
		return 1
	}
	return 0
}

func generate(ctx context.Context, plugin, file, directory string) error {
	request, err := compile(ctx, file)
	if err != nil {
		return err
	}
	c := exec.CommandContext(ctx, plugin)
	c.Stdin, c.Stderr = bytes.NewReader(request), os.Stderr
	output, err := c.Output()
	var response pluginpb.CodeGeneratorResponse
	if err := errors.Join(err, proto.Unmarshal(output, &response)); err != nil {
		return fmt.Errorf("%s: %w", plugin, err)
	}
	if response.Error != nil {
		return fmt.Errorf("%s: %s", plugin, response.GetError())
	}
	for _, f := range response.GetFile() {
		err = errors.Join(err, os.WriteFile(filepath.Join(directory, filepath.Base(f.GetName())), []byte(f.GetContent()), 0o644))
	}
	return err
}

// compile returns the encoded request to a plugin, in which each file follows its imports.
func compile(ctx context.Context, file string) ([]byte, error) {
	compiler := protocompile.Compiler{
		Resolver: protocompile.WithStandardImports(&protocompile.SourceResolver{}), SourceInfoMode: protocompile.SourceInfoStandard,
	}
	compiled, err := compiler.Compile(ctx, file)
	if err != nil {
		return nil, err
	}
	request, added := &pluginpb.CodeGeneratorRequest{FileToGenerate: []string{file}}, map[string]bool{}
	var add func(protoreflect.FileDescriptor)
	add = func(f protoreflect.FileDescriptor) {
		if added[f.Path()] {
			return
		}
		added[f.Path()] = true
		for i := range f.Imports().Len() {
			add(f.Imports().Get(i).FileDescriptor)
		}
		request.ProtoFile = append(request.ProtoFile, protodesc.ToFileDescriptorProto(f))
	}
	add(compiled[0])
	return proto.Marshal(request)
}
