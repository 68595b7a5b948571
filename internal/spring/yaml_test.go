package spring_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// The values are those of SnakeYAML 1.26 to 2.4.
func TestNumbersInYAML(t *testing.T) {
	for written, read := range map[string]string{
		"1e3": "1000.0", "12e34567": "Infinity", "1234e56": "1.234E59", "1.5e-7": "1.5E-7", "12345678.90": "1.23456789E7",
		"0.0001": "1.0E-4", "1.": "1.0", ".5": "0.5", "-1.50": "-1.5", "0b11": "3", "1_0.5": "10.5", "007.5": "7.5", "0e12": "0.0",
		"1e3a": "1e3a", "'1e3'": "1e3",
	} {
		NewWithT(t).Expect(spring.ParseYAML("a.yml", "a: "+written)).To(Equal([]spring.Properties{{"a": read}}))
	}
}
