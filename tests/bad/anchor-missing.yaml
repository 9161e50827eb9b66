version: 2
duration: 60s
timeline: *nowhere
