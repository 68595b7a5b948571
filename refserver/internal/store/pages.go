package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"os"
)

// This file checks the pages of a bbolt file without bbolt, which does not validate page numbers and sizes. Its own check does
// not either, and runs on a goroutine where a fault ends the process. Numbers have the byte order of the machine.
// Source: go.etcd.io/bbolt 1.5.0 internal/common/page.go, meta.go, bucket.go.

var order = binary.NativeEndian

const (
	pageHeader  = 16 // id, flags (at 8), count (at 10), overflow (at 12)
	elementSize = 16
	bucketSize  = 16 // root, sequence

	flagBranch   = 1
	flagLeaf     = 2
	flagFreelist = 16

	leafIsBucket = 1
)

// meta is the content of the first two pages, which transactions write in turn: the pages of the tree and of the free list, the
// number of pages and the transaction.
type meta struct {
	root, freelist, pages, transaction uint64
}

const (
	metaMagic    = pageHeader
	metaRoot     = metaMagic + 16
	metaFreelist = metaRoot + bucketSize
	metaPages    = metaFreelist + 8
	metaTx       = metaPages + 8
	metaSum      = metaTx + 8
	metaEnd      = metaSum + 8
	magic        = 0xED0CDAED
)

func readMeta(page []byte) (meta, error) {
	if found := order.Uint32(page[metaMagic:]); found != magic {
		return meta{}, fmt.Errorf("expected the magic number %08x of a data file, found %08x", uint32(magic), found)
	}
	sum := fnv.New64a()
	sum.Write(page[metaMagic:metaSum])
	if found := order.Uint64(page[metaSum:]); found != sum.Sum64() {
		return meta{}, fmt.Errorf("expected the checksum %016x, found %016x", sum.Sum64(), found)
	}
	return meta{order.Uint64(page[metaRoot:]), order.Uint64(page[metaFreelist:]), order.Uint64(page[metaPages:]), order.Uint64(page[metaTx:])}, nil
}

// lastMeta returns the meta page of the last transaction.
func lastMeta(data []byte) (meta, error) {
	var both [2]meta
	for n := range both {
		m, err := readMeta(data[n*pageSize:])
		if err == nil && m.transaction%2 != uint64(n) {
			err = fmt.Errorf("found transaction %d, which belongs on the other page", m.transaction)
		}
		if err != nil {
			return meta{}, fmt.Errorf("page %d: %w", n, err)
		}
		both[n] = m
	}
	switch both[0].transaction {
	case both[1].transaction + 1:
		return both[0], nil
	case both[1].transaction - 1:
		return both[1], nil
	}
	return meta{}, fmt.Errorf("expected consecutive transactions, found %d and %d", both[0].transaction, both[1].transaction)
}

// pages is the content of a file, and which of its pages were seen in the tree or the free list.
type pages struct {
	data []byte
	used []bool
}

// checkPages returns an error if the pages of a file are not as bbolt writes them.
//
// Both meta pages must be valid. With only one, bbolt could silently continue with the state before the last write. A kill
// damages neither, because each is written in one piece.
func checkPages(path string) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if len(data) < pageSize+metaEnd {
		return fmt.Errorf("it has only %d bytes, less than its first two pages", len(data))
	}
	now, err := lastMeta(data)
	if err != nil {
		return err
	}
	if expected := now.pages * pageSize; uint64(len(data)) < expected {
		return fmt.Errorf("expected at least %d bytes, found %d: the file is truncated", expected, len(data))
	}
	p := &pages{data: data, used: make([]bool, now.pages)}
	p.used[0] = true
	p.used[1] = true
	return p.check(now)
}

func (p *pages) check(m meta) error {
	if err := errors.Join(p.checkFree(m.freelist), p.checkTree(m.root, nil, nil)); err != nil {
		return err
	}
	for id, used := range p.used {
		if !used {
			return fmt.Errorf("page %d is neither used nor free", id)
		}
	}
	return nil
}

// use marks a page and its overflow pages as used, and returns their content.
func (p *pages) use(id uint64) ([]byte, error) {
	if id >= uint64(len(p.used)) {
		return nil, fmt.Errorf("page %d is beyond the %d pages of the file", id, len(p.used))
	}
	page := p.data[id*pageSize:]
	if found := order.Uint64(page); found != id {
		return nil, fmt.Errorf("expected page %d, found the number %d in its header", id, found)
	}
	end := id + 1 + uint64(order.Uint32(page[12:]))
	if end > uint64(len(p.used)) {
		return nil, fmt.Errorf("page %d ends beyond the %d pages of the file", id, len(p.used))
	}
	for n := id; n < end; n++ {
		if err := p.take(n); err != nil {
			return nil, err
		}
	}
	return page[:(end-id)*pageSize], nil
}

func (p *pages) take(id uint64) error {
	if id >= uint64(len(p.used)) || p.used[id] {
		return fmt.Errorf("page %d is used twice or is beyond the %d pages of the file", id, len(p.used))
	}
	p.used[id] = true
	return nil
}

func (p *pages) checkFree(id uint64) error {
	page, err := p.use(id)
	if err != nil {
		return err
	}
	flags := order.Uint16(page[8:])
	count := uint64(order.Uint16(page[10:]))
	list := page[pageHeader:]
	if count == 0xFFFF { // too many for the header
		count = order.Uint64(list)
		list = list[8:]
	}
	if flags != flagFreelist || count > uint64(len(list)/8) {
		return fmt.Errorf("page %d: expected a list of free pages, found flags %#x and %d entries", id, flags, count)
	}
	for i := range count {
		if err := p.take(order.Uint64(list[8*i:])); err != nil {
			return err
		}
	}
	return nil
}

// checkTree checks the tree below a page. Its keys must be at least least and less than most; nil means no limit.
func (p *pages) checkTree(id uint64, least, most []byte) error {
	page, err := p.use(id)
	if err != nil {
		return err
	}
	elements, err := readElements(page)
	if err != nil {
		return fmt.Errorf("page %d: %w", id, err)
	}
	for i, e := range elements {
		if bytes.Compare(e.key, least) < 0 || most != nil && bytes.Compare(e.key, most) >= 0 || i > 0 && bytes.Compare(e.key, elements[i-1].key) <= 0 {
			return fmt.Errorf("page %d: the keys are not in order", id)
		}
		next := most
		if i+1 < len(elements) {
			next = elements[i+1].key
		}
		switch {
		case e.child != 0:
			err = p.checkTree(e.child, e.key, next)
		case e.isBucket:
			err = p.checkBucket(e.value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// checkBucket checks a bucket, which is the value of an element. The value of a small bucket includes its only page.
func (p *pages) checkBucket(value []byte) error {
	if len(value) < bucketSize {
		return fmt.Errorf("expected a bucket of at least %d bytes, found %d", bucketSize, len(value))
	}
	if root := order.Uint64(value); root != 0 {
		return p.checkTree(root, nil, nil)
	}
	inline := value[bucketSize:]
	if len(inline) < pageHeader {
		return fmt.Errorf("expected a page in the bucket, found %d bytes", len(inline))
	}
	elements, err := readElements(inline)
	for i, e := range elements {
		if e.child != 0 || e.isBucket || i > 0 && bytes.Compare(e.key, elements[i-1].key) <= 0 {
			return errors.New("expected a leaf in the bucket, with its keys in order")
		}
	}
	return err
}

// element is an entry of a page. On a branch it has a child page, on a leaf a value.
type element struct {
	key, value []byte
	child      uint64
	isBucket   bool
}

func readElements(page []byte) ([]element, error) {
	flags := order.Uint16(page[8:])
	count := int(order.Uint16(page[10:]))
	if flags != flagBranch && flags != flagLeaf || pageHeader+count*elementSize > len(page) {
		return nil, fmt.Errorf("expected a branch or a leaf, found flags %#x and %d entries", flags, count)
	}
	if flags == flagBranch && count == 0 {
		return nil, errors.New("a branch without children")
	}
	elements := make([]element, count)
	for i := range elements {
		from := page[pageHeader+i*elementSize:]
		e := &elements[i]
		var pos, keySize, valueSize uint64
		if flags == flagBranch {
			pos = uint64(order.Uint32(from))
			keySize = uint64(order.Uint32(from[4:]))
			e.child = order.Uint64(from[8:])
		} else {
			e.isBucket = order.Uint32(from)&leafIsBucket != 0
			pos = uint64(order.Uint32(from[4:]))
			keySize = uint64(order.Uint32(from[8:]))
			valueSize = uint64(order.Uint32(from[12:]))
		}
		if pos+keySize+valueSize > uint64(len(from)) || flags == flagBranch && e.child < 2 {
			return nil, fmt.Errorf("entry %d points outside its page", i)
		}
		e.key = from[pos : pos+keySize]
		e.value = from[pos+keySize : pos+keySize+valueSize]
	}
	return elements, nil
}
