package reports

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

const (
	maxLogSize    = 64 * inputfile.GiB
	maxRecordSize = 128 * inputfile.MiB
	maxReportSize = 2 * inputfile.GiB
)

// ErrTruncated means that a log is incomplete: the run crashed, or the file was truncated. Its records can be evaluated.
var ErrTruncated = errors.New("the log is incomplete")

// ReadLog reads an event log from a file; see Read.
func ReadLog(path string) (*Log, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("cannot read the event log: %w; expected the %s of an earlier run", err, LogFile)
	}
	defer file.Close()
	return Read(file, path)
}

// Read reads an event log; name is its name in error messages. For an incomplete log, it returns the complete records and an
// error that wraps ErrTruncated. With any other error, the log is nil.
func Read(in io.Reader, name string) (*Log, error) {
	log := &Log{}
	err := readRecords(in, name, func(record Record, _ span) { log.Append(record) })
	if err != nil && !errors.Is(err, ErrTruncated) {
		return nil, err
	}
	return log, err
}

// readRecords calls add for each complete record.
func readRecords(in io.Reader, name string, add func(Record, span)) error {
	lines := bufio.NewReaderSize(inputfile.Limit(in, name, maxLogSize), 64<<10)
	start, ended := int64(0), false
	for number := 1; ; number++ {
		line, err := inputfile.ReadLine(lines, maxRecordSize)
		last := errors.Is(err, io.EOF)
		switch {
		case err != nil && !last:
			return fmt.Errorf("%s:%d: cannot read the event log: %w", name, number, err)
		case last && len(line) == 0 && number == 1:
			return fmt.Errorf("%s:1: expected an event log, found an empty file; run again with --out", name)
		case last && len(line) == 0 && !ended:
			return fmt.Errorf("%s:%d: %w: the end record is missing; the rest is evaluated", name, number, ErrTruncated)
		case last && len(line) == 0:
			return nil
		}
		record, err := decode(line)
		switch {
		case err != nil && last && number > 1 && !json.Valid(line):
			return fmt.Errorf("%s:%d: %w: it ends in the middle of this line; the part before is evaluated", name, number, ErrTruncated)
		case err != nil && number == 1:
			return fmt.Errorf("%s:1: %w; name the %s of an earlier run", name, err, LogFile)
		case err != nil:
			return fmt.Errorf("%s:%d: %w", name, number, err)
		}
		if err := fits(record, number); err != nil {
			return fmt.Errorf("%s:%d: %w", name, number, err)
		}
		_, isEnd := record.(End)
		ended = ended || isEnd
		add(withLaterFields(record), span{start, int64(len(line))})
		start += int64(len(line))
	}
}

// fits returns an error if the file is not an event log of this version.
func fits(record Record, line int) error {
	header, isHeader := record.(Header)
	switch {
	case isHeader != (line == 1):
		return fmt.Errorf("expected a log that begins with its only header, found a record %q here", record.kind())
	case isHeader && header.Schema != LogSchema:
		return fmt.Errorf("expected an event log of schema %d, found schema %d written by %s %s; use that version of nacos-tck",
			LogSchema, header.Schema, header.Tool.Name, header.Tool.Version)
	}
	return header.Kind.Check()
}

func decode(line []byte) (Record, error) {
	if bytes.HasPrefix(line, []byte(`{"record":"event",`)) { // most records: their kind need not be searched
		return as[Event](line)
	}
	var head struct {
		Record string `json:"record"`
	}
	if err := json.Unmarshal(line, &head); err != nil {
		return nil, fmt.Errorf("expected a JSON object with a record of an event log, found %s: %w", excerpt(line), err)
	}
	read, known := decoders[head.Record]
	if !known {
		return nil, fmt.Errorf("expected a record of an event log, found kind %q in %s", head.Record, excerpt(line))
	}
	return read(line)
}

// decoders read the records by kind.
var decoders = map[string]func(line []byte) (Record, error){
	Header{}.kind():      as[Header],
	Expectation{}.kind(): as[Expectation],
	Plan{}.kind():        as[Plan],
	Event{}.kind():       as[Event],
	Lateness{}.kind():    as[Lateness],
	TimelineEnd{}.kind(): as[TimelineEnd],
	Stop{}.kind():        as[Stop],
	Result{}.kind():      as[Result],
	Canary{}.kind():      as[Canary],
	Statement{}.kind():   as[Statement],
	End{}.kind():         as[End],
}

func as[R Record](line []byte) (Record, error) {
	var record R
	if err := json.Unmarshal(line, &record); err != nil {
		return nil, fmt.Errorf("expected a record %q, found %s: %w", record.kind(), excerpt(line), err)
	}
	return record, nil
}

// excerpt returns the beginning of a line, for error messages.
func excerpt(line []byte) string {
	const most = 60
	if len(line) > most {
		return fmt.Sprintf("%q…", line[:most])
	}
	return fmt.Sprintf("%q", line)
}
