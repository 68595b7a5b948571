package agent

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"time"

	"github.com/google/nftables"
	"github.com/google/nftables/expr"
	"golang.org/x/sys/unix"
)

// firewall is a table of nftables in the network of the pod. Each rule drops only while its peer is in a set whose elements expire. So the
// kernel ends the fault even if the agent is killed.
type firewall struct {
	conn   *nftables.Conn
	table  *nftables.Table
	chains []*nftables.Chain
	sets   map[netip.Addr]*nftables.Set
}

// filter drops packets until ctx ends, and returns their number.
func filter(ctx context.Context, f Filter, inPlace func()) (dropped uint64, err error) {
	w := firewall{conn: &nftables.Conn{}, sets: map[netip.Addr]*nftables.Set{}}
	if err := w.create(f); err != nil {
		return 0, fmt.Errorf("add rules of nftables, which needs NET_ADMIN and a kernel with nf_tables: %w", err)
	}
	inPlace()
	for err == nil && ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-time.After(heartbeat):
			err = w.renew()
		}
	}
	dropped, uncounted := w.count()
	w.conn.DelTable(w.table)
	return dropped, errors.Join(err, uncounted, w.conn.Flush())
}

func (w *firewall) create(f Filter) error {
	w.table = w.conn.AddTable(&nftables.Table{Family: nftables.TableFamilyINet, Name: "nacos-tck-" + rand.Text()[:8]})
	for i, peer := range f.Peers {
		set := &nftables.Set{Table: w.table, Name: "peer" + strconv.Itoa(i), KeyType: familyOf(peer).keyType, HasTimeout: true, Timeout: Lease}
		if err := w.conn.AddSet(set, nil); err != nil {
			return err
		}
		w.sets[peer] = set
	}
	w.addChain(f, "output", nftables.ChainHookOutput)
	if !f.OneWay {
		w.addChain(f, "input", nftables.ChainHookInput)
	}
	return w.renew()
}

func (w *firewall) addChain(f Filter, name string, hook *nftables.ChainHook) {
	chain := w.conn.AddChain(&nftables.Chain{
		Table: w.table, Name: name, Type: nftables.ChainTypeFilter, Hooknum: hook, Priority: nftables.ChainPriorityFilter,
	})
	w.chains = append(w.chains, chain)
	drop := []expr.Any{&expr.Counter{}, &expr.Verdict{Kind: expr.VerdictDrop}}
	for peer, set := range w.sets {
		for _, port := range matchPort(f.Port) {
			matches := slices.Concat(matchPeer(peer, set, hook == nftables.ChainHookOutput), port, matchAmount(f))
			w.conn.AddRule(&nftables.Rule{Table: w.table, Chain: chain, Exprs: append(matches, drop...)})
		}
	}
}

// renew lets the rules drop for another Lease. The kernel applies the whole change at once.
func (w *firewall) renew() error {
	for peer, set := range w.sets {
		w.conn.FlushSet(set)
		if err := w.conn.SetAddElements(set, []nftables.SetElement{{Key: peer.AsSlice()}}); err != nil {
			return err
		}
	}
	return w.conn.Flush()
}

func (w *firewall) count() (dropped uint64, err error) {
	for _, chain := range w.chains {
		rules, err := w.conn.GetRules(w.table, chain)
		if err != nil {
			return 0, err
		}
		for _, rule := range rules {
			for _, e := range rule.Exprs {
				if counter, counts := e.(*expr.Counter); counts {
					dropped += counter.Packets
				}
			}
		}
	}
	return dropped, nil
}

// family describes a version of IP. source and destination are the offsets of the addresses in its header.
type family struct {
	protocol            byte
	keyType             nftables.SetDatatype
	source, destination uint32
}

func familyOf(address netip.Addr) family {
	if address.Is4() {
		return family{protocol: unix.NFPROTO_IPV4, keyType: nftables.TypeIPAddr, source: 12, destination: 16}
	}
	return family{protocol: unix.NFPROTO_IPV6, keyType: nftables.TypeIP6Addr, source: 8, destination: 24}
}

// register holds the value that the next expression compares.
const register = 1

func matchPeer(peer netip.Addr, set *nftables.Set, isOutput bool) []expr.Any {
	family := familyOf(peer)
	offset := family.source
	if isOutput {
		offset = family.destination
	}
	return []expr.Any{
		&expr.Meta{Key: expr.MetaKeyNFPROTO, Register: register},
		&expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: []byte{family.protocol}},
		&expr.Payload{DestRegister: register, Base: expr.PayloadBaseNetworkHeader, Offset: offset, Len: family.keyType.Bytes},
		&expr.Lookup{SourceRegister: register, SetName: set.Name, SetID: set.ID},
	}
}

// matchPort returns the alternatives: the port is the source or the destination.
func matchPort(port int) (alternatives [][]expr.Any) {
	if port == 0 {
		return [][]expr.Any{nil}
	}
	const source, destination = 0, 2
	for _, offset := range []uint32{source, destination} {
		alternatives = append(alternatives, []expr.Any{
			&expr.Meta{Key: expr.MetaKeyL4PROTO, Register: register},
			&expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: []byte{unix.IPPROTO_TCP}},
			&expr.Payload{DestRegister: register, Base: expr.PayloadBaseTransportHeader, Offset: offset, Len: 2},
			&expr.Cmp{Op: expr.CmpOpEq, Register: register, Data: binary.BigEndian.AppendUint16(nil, uint16(port))},
		})
	}
	return alternatives
}

func matchAmount(f Filter) []expr.Any {
	const steps = 10_000
	switch {
	case f.Rate > 0:
		return []expr.Any{&expr.Limit{Type: expr.LimitTypePktBytes, Rate: uint64(f.Rate), Unit: expr.LimitTimeSecond, Over: true}}
	case f.Share > 0:
		return []expr.Any{
			&expr.Numgen{Register: register, Type: unix.NFT_NG_RANDOM, Modulus: steps},
			// The kernel compares bytes, so the number needs the order of the network.
			&expr.Byteorder{SourceRegister: register, DestRegister: register, Op: expr.ByteorderHton, Len: 4, Size: 4},
			&expr.Cmp{Op: expr.CmpOpLt, Register: register, Data: binary.BigEndian.AppendUint32(nil, uint32(f.Share*steps))},
		}
	}
	return nil
}
