version: 2
duration: 60s
duration: 61s
