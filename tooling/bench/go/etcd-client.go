// Clients that put and get through etcd's Go client, on one connection.
//
//	etcd-client ENDPOINT
package main

import (
	"context"
	"fmt"
	"os"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{os.Args[1]}})
	must(err)
	background := context.Background()
	serve(func(asked request) interface{} {
		value := strings.Repeat("x", asked.Bytes)
		put := func(key string) error {
			_, err := client.Put(background, key, value)
			return err
		}
		if asked.Operation != "get" {
			return load(asked, func(number int) error { return put(fmt.Sprint("client-", number)) })
		}
		must(put("read"))
		return load(asked, func(int) error {
			_, err := client.Get(background, "read")
			return err
		})
	})
}
