import threading

balance = 1


def withdraw():
    global balance
    if balance > 0:
        balance -= 1


threads = [threading.Thread(target=withdraw) for _ in range(2)]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
assert balance == 0, "overdrawn"
