# `make` builds the simulator and the daemon. See README.md.
CFLAGS = -O2 -g -Wall
all: failover-sim failoverd
# core/banned.h rejects clocks, random numbers and I/O.
failover.o: failover.c
	$(CC) $(CFLAGS) -include core/banned.h -c $< $$(pkg-config --cflags muster)
failover-sim: main.c failover.o
	$(CC) $(CFLAGS) -o $@ $^ $$(pkg-config --cflags --libs muster)
failoverd: main.c failover.o
	$(CC) $(CFLAGS) -DDAEMON -o $@ $^ $$(pkg-config --cflags --libs musterd)
