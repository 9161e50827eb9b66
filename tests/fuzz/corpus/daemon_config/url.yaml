node: a
members: [a]
state: s
on_change: [x]
store: {url: 'rediss://u:p%40@[::1]:7/?db=2&protocol=2'}
