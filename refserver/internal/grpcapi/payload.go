package grpcapi

import (
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/nacos-tck/nacos-tck/wire"
)

// encodedPayload is an encoded payload. Payloads with the same content for many clients share its memory.
type encodedPayload struct {
	parts mem.BufferSlice
	// size is the length of the body.
	size int
	// injected is set for the payloads of Server.Send.
	injected bool
	// head is the first part, and room has the space for parts, so that a payload is one allocation besides its bytes.
	head mem.SliceBuffer
	room [3]mem.Buffer
}

// Field numbers of a payload, its metadata and its body; see wire/nacos_tck.proto.
const (
	fieldMetadata = 2
	fieldBody     = 3
	fieldType     = 3
	fieldClientIP = 8
	fieldValue    = 2 // of google.protobuf.Any
)

// encodePayload returns a payload with the body own + shared.
func encodePayload(payloadType, clientIP string, shared []mem.Buffer, own ...string) *encodedPayload {
	ownSize := 0
	for _, text := range own {
		ownSize += len(text)
	}
	e := &encodedPayload{size: ownSize}
	for _, part := range shared {
		e.size += part.Len()
	}
	metadata := fieldSize(fieldType, len(payloadType))
	if clientIP != "" {
		metadata += fieldSize(fieldClientIP, len(clientIP))
	}
	value := fieldSize(fieldValue, e.size)
	head := make([]byte, 0, fieldSize(fieldMetadata, metadata)+fieldSize(fieldBody, value)-e.size+ownSize)
	head = appendFieldHeader(head, fieldMetadata, metadata)
	head = append(appendFieldHeader(head, fieldType, len(payloadType)), payloadType...)
	if clientIP != "" {
		head = append(appendFieldHeader(head, fieldClientIP, len(clientIP)), clientIP...)
	}
	head = appendFieldHeader(head, fieldBody, value)
	head = appendFieldHeader(head, fieldValue, e.size)
	for _, text := range own {
		head = append(head, text...)
	}
	e.head = head
	e.parts = append(append(e.room[:0], &e.head), shared...)
	return e
}

// encodeMessage returns the payload of a message.
func encodeMessage(message any, clientIP string) (*encodedPayload, error) {
	body, err := wire.Marshal(message)
	shared := [...]mem.Buffer{mem.SliceBuffer(body)}
	return encodePayload(wire.TypeOf(message), clientIP, shared[:]), err
}

// appendFieldHeader appends the tag and the size of a field.
func appendFieldHeader(b []byte, number protowire.Number, size int) []byte {
	return protowire.AppendVarint(protowire.AppendTag(b, number, protowire.BytesType), uint64(size))
}

// fieldSize returns the encoded size of a field with size bytes of content.
func fieldSize(number protowire.Number, size int) int {
	return protowire.SizeTag(number) + protowire.SizeBytes(size)
}
