package bench

import (
	"slices"
	"testing"
	"time"
)

func TestLimitsOfTheOriginal(t *testing.T) {
	o := nacosBenchOptions{Mode: "naming", API: "namingReg", Rate: 500, Clients: 10, Services: 1, Instances: 3, Configs: 1, Content: 1}
	s, err := o.Scenario()
	if err != nil || s.Rate != 20 || s.Length < 100*24*time.Hour {
		t.Errorf("expected two requests per second from each client, without an end, found %+v, %v", s, err)
	}
}

func TestArguments(t *testing.T) {
	isFlag := func(name string) bool { return name == "perfTps" || name == "perfTime" }
	found := nacosBenchArguments([]string{"-perfTps", "5", "-perfTime=-1", "--perfTps=1", "-h", "-1"}, isFlag)
	if want := []string{"--perfTps", "5", "--perfTime=-1", "--perfTps=1", "-h", "-1"}; !slices.Equal(found, want) {
		t.Errorf("expected %q, found %q", want, found)
	}
}
