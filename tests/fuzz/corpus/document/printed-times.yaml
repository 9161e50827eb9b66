printed: [14m50s, 3h00m, 1h02m03.5s, 2d04h, 9.0 s, 250 ms, 7 µs, 3 min, -1m30s]
longest: 18446744073s709551615ns
invalid: [1m30, 1s1s, 1s1m, 1m 1s, 1mins, 1s0.5ns, 18446744073s709551616ns]
