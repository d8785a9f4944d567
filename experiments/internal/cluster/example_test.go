package cluster_test

import (
	"context"
	"fmt"

	"nines/experiments/internal/cluster"
)

func ExampleRanges() {
	fmt.Println(cluster.Ranges(cluster.Stock{Shards: []int64{4, 5, 6}}.Missing(7)))
	// Output: 1-3,7
}

func ExampleSlurm_Describe() {
	slurm := cluster.Slurm{Order: cluster.Order{
		Sweep: cluster.Sweep{Name: "nines-1f"}, Folder: "/s/5% out", Program: "nines", Workers: 4, Options: []string{"--time=30"},
	}}
	scripts, _ := slurm.Describe(context.Background(), nil) // no shard is missing
	fmt.Print(scripts)
	// Output:
	// #!/bin/sh
	// # sbatch --time=30 '--output=/s/5%% out.shards/logs/merge.log'
	// #SBATCH --job-name=nines-1f
	// #SBATCH --array=0
	// #SBATCH --nodes=1
	// #SBATCH --requeue
	// #SBATCH --open-mode=append
	// #SBATCH --kill-on-invalid-dep=yes
	// exec nines task '/s/5% out' --sweep nines-1f --workers 4 --merge >>'/s/5% out.shards/logs'/merge.log 2>&1
}
