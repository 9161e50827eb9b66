# `make && ./drain-sim fuzz drain.yaml` finds the bug in drain.c. See `muster docs policies`.
CFLAGS = -O2 -g -Wall
all: drain-sim draind
# core/banned.h rejects clocks, random numbers and I/O.
drain.o: drain.c
	$(CC) $(CFLAGS) -include core/banned.h -c $< $$(pkg-config --cflags muster)
drain-sim: main.c drain.o
	$(CC) $(CFLAGS) -o $@ $^ $$(pkg-config --cflags --libs muster)
draind: main.c drain.o
	$(CC) $(CFLAGS) -DDAEMON -o $@ $^ $$(pkg-config --cflags --libs musterd)
