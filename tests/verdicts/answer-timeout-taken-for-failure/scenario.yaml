version: 2
seeds: 1
duration: 6s
cluster:
  process: command
  groups:
    payments: {run: [perl, checkout.pl, serve], ready: {output: ready}}
    shop: {run: [perl, checkout.pl]}
fuzz: {proxied: [payments]}
