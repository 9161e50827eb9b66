version: 2
name: only-witnesses
description: Members report that none of them can lead
tags: [availability]
seeds: 1..10
duration: 30s
cluster: {config: {witness: true}}
expect: [{event: setting_differs, count: 6}, {event: campaign, count: 0}]
