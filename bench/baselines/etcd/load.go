// The load generator for etcd. Each client has one pending request. It prints one object of JSON,
// whose fields are named like those of conclave-bench. The modes are:
//
//	fill      puts 10,000 keys, and ends
//	reads     linearizable reads of these keys, in random order
//	ballots   transactions that create a key if it does not exist, in one of 16 polls
//	failover  the same with a timeout, and at all endpoints, so that a leader can be killed
package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"math"
	"math/rand"
	"os"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
)

const (
	valueBytes      = 300
	filledKeys      = 10000
	polls           = 16
	warmUp          = time.Second
	failoverTimeout = 250 * time.Millisecond // a shorter pause of the cluster cannot be measured
	retryPause      = 5 * time.Millisecond
	ticksPerSecond  = 100 // of the times in /proc
)

var (
	mode        = flag.String("mode", "ballots", "fill, reads, ballots or failover")
	endpoints   = flag.String("endpoints", "", "HOST:PORT of the nodes, with commas between them")
	clients     = flag.Int("clients", 64, "pending requests")
	connections = flag.Int("connections", 4, "gRPC connections, which the clients share")
	seconds     = flag.Int("seconds", 4, "measured time, after a second of warming up")
	pid         = flag.Int("pid", 0, "a node whose processor time is measured")
)

// load is what the clients share.
type load struct {
	value string
	seed  uint64 // gives each run its own voters

	sent, accepted, failed, refused atomic.Int64
	isMeasuring, isStopped          atomic.Bool

	gapLock    sync.Mutex
	lastAnswer time.Time
	longestGap time.Duration
}

// mix is the output function of the generator SplitMix64.
func mix(z uint64) uint64 {
	z += 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func filledKey(number uint64) string {
	return fmt.Sprintf("k/7/%012d", number)
}

// vote creates the key of a new voter, whose id has 32 random bytes.
func (l *load) vote(ctx context.Context, client *etcdClient, number uint64) error {
	var voter [32]byte
	for word := uint64(0); word < 4; word++ {
		binary.LittleEndian.PutUint64(voter[8*word:], mix(l.seed<<40+number*4+word))
	}
	key := fmt.Sprintf("votes/P%02d/%x", number%polls, voter[:])
	isNew := compare(createRevision(key), "=", 0)
	answer, err := client.Txn(ctx).If(isNew).Then(opPut(key, l.value)).Commit()
	if err == nil && !answer.Succeeded {
		l.refused.Add(1)
	}
	return err
}

func (l *load) noteAnswer() {
	l.gapLock.Lock()
	defer l.gapLock.Unlock()
	now := time.Now()
	if gap := now.Sub(l.lastAnswer); !l.lastAnswer.IsZero() && gap > l.longestGap {
		l.longestGap = gap
	}
	l.lastAnswer = now
}

func (l *load) request(client *etcdClient, number uint64) (err error) {
	ctx := context.Background()
	switch *mode {
	case "fill":
		_, err = client.Put(ctx, filledKey(number), l.value)
	case "reads":
		_, err = client.Get(ctx, filledKey(1+mix(number)%filledKeys))
	case "ballots":
		err = l.vote(ctx, client, number)
	case "failover":
		limited, cancel := context.WithTimeout(ctx, failoverTimeout)
		defer cancel()
		if err = l.vote(limited, client, number); err == nil {
			l.noteAnswer()
		} else {
			time.Sleep(retryPause)
		}
	default:
		log.Fatalf("there is no mode %q", *mode)
	}
	return err
}

// runClient sends one request after the other. It returns the latencies of the measured time.
func (l *load) runClient(client *etcdClient) (latencies []time.Duration) {
	for !l.isStopped.Load() {
		number := uint64(l.sent.Add(1))
		if *mode == "fill" && number > filledKeys {
			break
		}
		begun := time.Now()
		if l.request(client, number) != nil {
			l.failed.Add(1)
			continue
		}
		l.accepted.Add(1)
		if l.isMeasuring.Load() {
			latencies = append(latencies, time.Since(begun))
		}
	}
	return latencies
}

func connect() *etcdClient {
	client, err := newClient(etcdConfig{
		Endpoints:   strings.Split(*endpoints, ","),
		DialTimeout: 5 * time.Second,
		DialOptions: []grpc.DialOption{grpc.WithBlock()},
	})
	if err != nil {
		log.Fatalf("cannot connect to %s: %v", *endpoints, err)
	}
	return client
}

// processorSeconds returns the user and system time of a process (proc(5)), or 0 if there is none.
func processorSeconds(pid int) float64 {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0
	}
	afterName := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	var user, system float64
	fmt.Sscan(afterName[11]+" "+afterName[12], &user, &system)
	return (user + system) / ticksPerSecond
}

// measure waits while the clients run, and returns the rate and the use of the processors.
func (l *load) measure() map[string]any {
	time.Sleep(warmUp)
	begun, accepted := time.Now(), l.accepted.Load()
	own, node := processorSeconds(os.Getpid()), processorSeconds(*pid)
	l.isMeasuring.Store(true)
	time.Sleep(time.Duration(*seconds) * time.Second)
	defer l.isStopped.Store(true)
	elapsed := time.Since(begun).Seconds()
	return map[string]any{
		"clients":    *clients,
		"per_second": float64(l.accepted.Load()-accepted) / elapsed,
		"load_cores": (processorSeconds(os.Getpid()) - own) / elapsed,
		"nodes":      []map[string]float64{{"cores": (processorSeconds(*pid) - node) / elapsed}},
	}
}

func addPercentiles(result map[string]any, byClient [][]time.Duration) {
	var all []time.Duration
	for _, latencies := range byClient {
		all = append(all, latencies...)
	}
	if len(all) == 0 {
		log.Fatal("etcd has answered no request")
	}
	sort.Slice(all, func(i, j int) bool { return all[i] < all[j] })
	for name, share := range map[string]float64{"p50_us": 0.5, "p99_us": 0.99, "max_us": 1} {
		result[name] = all[int(math.Ceil(float64(len(all))*share))-1].Microseconds()
	}
}

func main() {
	flag.Parse()
	if *endpoints == "" || *clients < 1 || *connections < 1 || *seconds < 1 {
		log.Fatal("needs --endpoints, and numbers above 0")
	}
	value := make([]byte, valueBytes)
	rand.Read(value)
	l := &load{value: string(value), seed: uint64(time.Now().UnixNano()) & 0xffff}
	shared := make([]*etcdClient, *connections)
	for i := range shared {
		shared[i] = connect()
	}

	latencies := make([][]time.Duration, *clients)
	var running sync.WaitGroup
	for i := range latencies {
		running.Add(1)
		go func(i int) {
			defer running.Done()
			latencies[i] = l.runClient(shared[i%len(shared)])
		}(i)
	}
	result := map[string]any{}
	if *mode != "fill" {
		result = l.measure()
	}
	running.Wait()
	if *mode != "fill" {
		addPercentiles(result, latencies)
	}
	result["failed"], result["refused"] = l.failed.Load(), l.refused.Load()
	result["longest_gap_us"] = l.longestGap.Microseconds()
	if err := json.NewEncoder(os.Stdout).Encode(result); err != nil {
		log.Fatal(err)
	}
}
