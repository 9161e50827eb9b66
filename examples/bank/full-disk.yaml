include: bank.yaml
fuzz:
  often: [disk_full]    # allow this kind, and favor it
  without: [clock]      # leave the clocks alone
