timeline:
  - {whenever: locked, of: writer1, until: 12s, pause: writer1, for: 1500ms}
