// Somebody else's verifier of receipts, written from docs/reference/RECORD.md: Go's sumdb packages, Ed25519 and SHA-256.
//
//	receipt CLUSTER-ID FILE...
//
// It prints the signer set of each receipt that proves its command, and stops with status 1 at the first that does not.
package main

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

// --- MessagePack, as far as the record has it ---

type reader struct{ data []byte }

func (r *reader) take(size int) []byte {
	if size < 0 || size > len(r.data) {
		panic("the MessagePack ends too early")
	}
	taken := r.data[:size]
	r.data = r.data[size:]
	return taken
}

func (r *reader) number(size int) uint64 {
	var value uint64
	for _, b := range r.take(size) {
		value = value<<8 | uint64(b)
	}
	return value
}

func (r *reader) array(count int) []any {
	items := []any{}
	for i := 0; i < count; i++ {
		items = append(items, r.value())
	}
	return items
}

func (r *reader) object(count int) map[string]any {
	values := map[string]any{}
	for i := 0; i < count; i++ {
		key := r.value().(string)
		values[key] = r.value()
	}
	return values
}

func (r *reader) value() any {
	head := r.take(1)[0]
	switch {
	case head < 0x80:
		return uint64(head)
	case head < 0x90:
		return r.object(int(head & 15))
	case head < 0xa0:
		return r.array(int(head & 15))
	case head < 0xc0:
		return string(r.take(int(head & 31)))
	}
	switch head {
	case 0xc0:
		return nil
	case 0xc2, 0xc3:
		return head == 0xc3
	case 0xc4, 0xc5, 0xc6:
		return r.take(int(r.number(1 << (head - 0xc4))))
	case 0xcc, 0xcd, 0xce, 0xcf:
		return r.number(1 << (head - 0xcc))
	case 0xd9, 0xda, 0xdb:
		return string(r.take(int(r.number(1 << (head - 0xd9)))))
	case 0xdc, 0xdd:
		return r.array(int(r.number(2 << (head - 0xdc))))
	case 0xde, 0xdf:
		return r.object(int(r.number(2 << (head - 0xde))))
	}
	panic(fmt.Sprintf("a MessagePack value begins with %#x", head))
}

func unpack(data []byte) []any {
	r := reader{data}
	value := r.value().([]any)
	if len(r.data) != 0 {
		panic("something follows the MessagePack value")
	}
	return value
}

// The bytes of [number, [[node id, key], ...]], which are signed.
func packSet(number uint64, nodes []any) []byte {
	var out bytes.Buffer
	packNumber := func(value uint64) {
		switch {
		case value < 0x80:
			out.WriteByte(byte(value))
		case value < 1<<8:
			out.Write([]byte{0xcc, byte(value)})
		case value < 1<<16:
			out.Write(binary.BigEndian.AppendUint16([]byte{0xcd}, uint16(value)))
		case value < 1<<32:
			out.Write(binary.BigEndian.AppendUint32([]byte{0xce}, uint32(value)))
		default:
			out.Write(binary.BigEndian.AppendUint64([]byte{0xcf}, value))
		}
	}
	out.WriteByte(0x92)
	packNumber(number)
	out.WriteByte(0x90 | byte(len(nodes)))
	for _, node := range nodes {
		out.WriteByte(0x92)
		packNumber(node.([]any)[0].(uint64))
		out.Write([]byte{0xc4, 32})
		out.Write(node.([]any)[1].([]byte))
	}
	return out.Bytes()
}

// --- Signers ---

type signers struct {
	cluster []byte
	chair   ed25519.PublicKey
	number  uint64
	keys    map[uint64]ed25519.PublicKey
}

func begin(genesis []byte) signers {
	command := unpack(genesis)
	envelope := command[0].([]byte)
	body := unpack(envelope)[6].(map[string]any)
	id := sha256.Sum256(envelope)
	s := signers{cluster: id[:16], chair: body["chair"].(map[string]any)["key"].([]byte), keys: map[uint64]ed25519.PublicKey{}}
	if !ed25519.Verify(s.chair, envelope, command[1].([]byte)) {
		panic("the genesis command is not signed by its chair")
	}
	for _, node := range body["nodes"].([]any) {
		s.keys[node.([]any)[0].(uint64)] = node.([]any)[3].([]byte)
	}
	return s
}

func (s *signers) follow(bytes []byte) {
	link := unpack(bytes)
	var number uint64
	var nodes []any
	if envelope, isCommand := link[0].([]byte); isCommand {
		parts := unpack(envelope)
		body := parts[6].(map[string]any)
		number, nodes = body["number"].(uint64), body["nodes"].([]any)
		if parts[5] != "cluster.signers" || string(parts[1].([]byte)) != string(s.cluster) || !ed25519.Verify(s.chair, envelope, link[1].([]byte)) {
			panic("a signer set rests on the signature of another chair than the first")
		}
	} else {
		set := link[1].([]any)
		number, nodes = set[0].(uint64), set[1].([]any)
		text := append(append([]byte("conclave signers v1\n"), s.cluster...), packSet(number, nodes)...)
		valid := map[uint64]bool{}
		for _, one := range link[2].([]any) {
			id := one.([]any)[0].(uint64)
			key, known := s.keys[id]
			if known && !ed25519.Verify(key, text, one.([]any)[1].([]byte)) {
				panic("an endorsement does not verify")
			}
			valid[id] = valid[id] || known
		}
		count := 0
		for _, is := range valid {
			if is {
				count++
			}
		}
		if link[0].(uint64) != 4 || count*2 <= len(s.keys) {
			panic("a signer set is not endorsed by a majority")
		}
	}
	if number <= s.number {
		panic("a signer set does not follow the one before it")
	}
	s.number, s.keys = number, map[uint64]ed25519.PublicKey{}
	for _, node := range nodes {
		s.keys[node.([]any)[0].(uint64)] = node.([]any)[1].([]byte)
	}
}

// --- Checkpoints ---

// A node's key of one type: 1 signs the text, 4 cosigns it (C2SP tlog-cosignature).
type verifier struct {
	name string
	kind byte
	key  ed25519.PublicKey
}

func (v verifier) Name() string { return v.name }

func (v verifier) KeyHash() uint32 {
	hash := sha256.Sum256(append([]byte(v.name+"\n"+string(v.kind)), v.key...))
	return binary.BigEndian.Uint32(hash[:])
}

func (v verifier) Verify(text, signature []byte) bool {
	if v.kind == 4 && len(signature) == 8+ed25519.SignatureSize {
		text = append([]byte(fmt.Sprintf("cosignature/v1\ntime %d\n", binary.BigEndian.Uint64(signature))), text...)
		signature = signature[8:]
	}
	return len(signature) == ed25519.SignatureSize && ed25519.Verify(v.key, text, signature)
}

func (s *signers) open(text []byte) (size int64, root tlog.Hash) {
	origin := "conclave/" + hex.EncodeToString(s.cluster)
	verifiers := []note.Verifier{}
	for id, key := range s.keys {
		verifiers = append(verifiers, verifier{origin, 1, key}, verifier{fmt.Sprintf("%s/%d", origin, id), 4, key})
	}
	opened, err := note.Open(text, note.VerifierList(verifiers...))
	must(err)
	issued, cosigned := false, 0
	for _, signature := range opened.Sigs {
		if signature.Name == origin {
			issued = true
		} else {
			cosigned++
		}
	}
	lines := strings.Split(opened.Text, "\n")
	if !issued || cosigned*2 <= len(s.keys) || lines[0] != origin {
		panic("the checkpoint is not final")
	}
	size, err = strconv.ParseInt(lines[1], 10, 64)
	must(err)
	root, err = tlog.ParseHash(lines[2])
	must(err)
	return size, root
}

// --- Receipts ---

func must(err error) {
	if err != nil {
		panic(err.Error())
	}
}

func verify(cluster, text string) (number uint64, err error) {
	defer func() {
		if fault := recover(); fault != nil {
			err = errors.New(fmt.Sprint(fault))
		}
	}()
	head, checkpoint, _ := strings.Cut(text, "\n\n")
	lines := strings.Split(head, "\n")
	if lines[0] != "c2sp.org/tlog-proof@v1" {
		panic("it is no receipt")
	}
	packed, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra "))
	must(err)
	index, err := strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64)
	must(err)
	proof := []tlog.Hash{}
	for _, line := range lines[3:] {
		hash, err := tlog.ParseHash(line)
		must(err)
		proof = append(proof, hash)
	}
	extra := unpack(packed)
	s := begin(extra[2].([]byte))
	if hex.EncodeToString(s.cluster) != cluster {
		panic("it is of another cluster")
	}
	if extra[0].(uint64) == 2 {
		for _, link := range extra[5].([]any) {
			s.follow(link.([]byte))
		}
	}
	size, root := s.open([]byte(checkpoint))
	leaf := extra[1].([]byte)
	must(tlog.CheckRecord(proof, size, root, index, tlog.RecordHash(leaf)))
	command := unpack(extra[3].([]byte))
	envelope := sha256.Sum256(command[0].([]byte))
	parts := unpack(leaf)
	if !bytes.Equal(parts[6].([]byte), envelope[:]) || !bytes.Equal(parts[7].([]byte), command[1].([]byte)) {
		panic("the command is not that of the leaf")
	}
	return s.number, nil
}

func main() {
	for _, file := range os.Args[2:] {
		text, err := os.ReadFile(file)
		if err == nil {
			var number uint64
			number, err = verify(os.Args[1], string(text))
			if err == nil {
				fmt.Printf("%s: proven, signer set %d\n", file, number)
				continue
			}
		}
		fmt.Printf("%s: %v\n", file, err)
		os.Exit(1)
	}
}
