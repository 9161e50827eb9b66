// SPDX-License-Identifier: Apache-2.0

// The three programs of a booking service: see README.md.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding"
)

var bug = os.Getenv("BUG")

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// ---- a durable map ----

type entry struct{ Key, Value string }

type table struct {
	sync.Mutex
	file   *os.File
	values map[string]string
	syncs  bool
}

func openTable(syncs bool) *table {
	directory := os.Getenv("MUSTER_STATE")
	path := filepath.Join(directory, "log")
	t := &table{values: map[string]string{}, syncs: syncs}
	var err error
	t.file, err = os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	must(err)
	must(t.file.Sync())
	parent, err := os.Open(directory)
	must(err)
	must(parent.Sync())
	text, err := os.ReadFile(path)
	must(err)
	for _, line := range bytes.Split(text, []byte("\n")) {
		var e entry
		if json.Unmarshal(line, &e) == nil { // a crash may have torn it
			t.values[e.Key] = e.Value
		}
	}
	return t
}

func (t *table) put(e entry) {
	t.Lock()
	defer t.Unlock()
	line, err := json.Marshal(e)
	must(err)
	_, err = fmt.Fprintf(t.file, "\n%s\n", line)
	must(err)
	if t.syncs {
		must(t.file.Sync())
	}
	t.values[e.Key] = e.Value
}

func (t *table) all() map[string]string {
	t.Lock()
	defer t.Unlock()
	result := map[string]string{}
	for key, value := range t.values {
		result[key] = value
	}
	return result
}

// ---- the gRPC servers, whose messages are JSON ----

type codec struct{}

func (codec) Marshal(v any) ([]byte, error)      { return json.Marshal(v) }
func (codec) Unmarshal(data []byte, v any) error { return json.Unmarshal(data, v) }
func (codec) Name() string                       { return "json" }

func serve(service string, writes ...string) {
	t := openTable(bug != "no_sync")
	method := func(name string, handle func(entry) any) grpc.MethodDesc {
		return grpc.MethodDesc{MethodName: name, Handler: func(_ any, _ context.Context,
			decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
			var e entry
			if err := decode(&e); err != nil {
				return nil, err
			}
			return handle(e), nil
		}}
	}
	description := grpc.ServiceDesc{ServiceName: service, HandlerType: (*any)(nil),
		Methods: []grpc.MethodDesc{method("List", func(entry) any { return t.all() })}}
	for _, name := range writes {
		description.Methods = append(description.Methods,
			method(name, func(e entry) any { t.put(e); return map[string]string{} }))
	}
	server := grpc.NewServer()
	server.RegisterService(&description, t)
	listener, err := net.Listen("tcp", ":9000")
	must(err)
	must(server.Serve(listener))
}

// ---- the gateway ----

type gateway struct {
	bookings      *table
	seats, ledger *grpc.ClientConn
	busy          sync.Map
}

func dial(host string) *grpc.ClientConn {
	c, err := grpc.NewClient("passthrough:///"+host+":9000", grpc.WithIdleTimeout(0),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.CallContentSubtype("json")))
	must(err)
	return c
}

func call(c *grpc.ClientConn, method string, e entry) (reply map[string]string, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if err = c.Invoke(ctx, method, e, &reply); err != nil {
		log.Printf("%s %s: %v", method, e.Key, err)
		c.ResetConnectBackoff()
	}
	return reply, err
}

// Returns whether the booking is confirmed. If it stays pending, it is resumed later.
func (g *gateway) advance(id string) bool {
	if _, isBusy := g.busy.LoadOrStore(id, true); isBusy {
		return false
	}
	defer g.busy.Delete(id)
	if state := g.bookings.all()[id]; state == "confirmed" || state == "refused" {
		return state == "confirmed"
	}
	if _, err := call(g.seats, "/booking.v1.Seats/Reserve", entry{id, id}); err != nil {
		return false
	}
	key := id
	if bug == "new_key" {
		key = fmt.Sprint(id, time.Now().UnixNano())
	}
	if _, err := call(g.ledger, "/booking.v1.Ledger/Charge", entry{key, id}); err == nil {
		g.bookings.put(entry{id, "confirmed"})
		return true
	}
	if bug != "error_is_refusal" {
		return false
	}
	if _, err := call(g.seats, "/booking.v1.Seats/Release", entry{id, ""}); err == nil {
		g.bookings.put(entry{id, "refused"})
	}
	return false
}

func (g *gateway) book(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	if _, exists := g.bookings.all()[id]; !exists && bug != "no_journal" {
		g.bookings.put(entry{id, "pending"})
	}
	if !g.advance(id) {
		http.Error(w, "not confirmed", http.StatusServiceUnavailable)
	}
}

func (g *gateway) list(w http.ResponseWriter, _ *http.Request) {
	for id, state := range g.bookings.all() {
		if state == "confirmed" {
			fmt.Fprintln(w, id)
		}
	}
}

// A confirmed booking has one seat and one charge, and any other has neither.
func (g *gateway) audit(w http.ResponseWriter, _ *http.Request) {
	bookings := g.bookings.all()
	for method, c := range map[string]*grpc.ClientConn{"Seats": g.seats, "Ledger": g.ledger} {
		values, err := call(c, "/booking.v1."+method+"/List", entry{})
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		surplus := map[string]int{}
		for _, id := range values {
			surplus[id]++
		}
		for id, state := range bookings {
			if state != "refused" {
				surplus[id]--
			}
		}
		for id, count := range surplus {
			if id != "" && count != 0 {
				text := fmt.Sprintf("%s has %+d for booking %s", method, count, id)
				http.Error(w, text, http.StatusConflict)
				return
			}
		}
	}
}

func runGateway() {
	g := &gateway{bookings: openTable(true), seats: dial("seats"), ledger: dial("ledger")}
	go func() {
		for range time.Tick(time.Second) {
			for id, state := range g.bookings.all() {
				if state == "pending" {
					g.advance(id)
				}
			}
		}
	}()
	http.HandleFunc("POST /bookings/{id}", g.book)
	http.HandleFunc("GET /bookings", g.list)
	http.HandleFunc("GET /audit", g.audit)
	must(http.ListenAndServe(":8000", nil))
}

func main() {
	encoding.RegisterCodec(codec{})
	switch os.Args[1] {
	case "seats":
		serve("booking.v1.Seats", "Reserve", "Release")
	case "ledger":
		serve("booking.v1.Ledger", "Charge")
	default:
		runGateway()
	}
}
