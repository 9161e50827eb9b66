a: {password: "x\"y", a: 1, a: redis://u:p@h:1/0, pasword:z, b: "${P:-w}"}
password:
  *nowhere
