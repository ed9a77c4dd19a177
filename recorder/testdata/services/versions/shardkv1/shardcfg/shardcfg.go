// Package shardcfg says which group serves a key.
package shardcfg

import tester "6.5840/tester1"

const NShards = 4

// Gid1 is the group that has all shards at first.
const Gid1 = tester.Tgid(1)

type ShardConfig struct {
	Num    int
	Shards [NShards]tester.Tgid
	Groups map[tester.Tgid][]string
}

func Key2Shard(key string) int { return int(key[0]) % NShards }

func (c *ShardConfig) ServersOf(shard int) []string { return c.Groups[c.Shards[shard]] }
